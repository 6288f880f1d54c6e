package io.ordeal.jvm;

import java.beans.PropertyEditorManager;
import java.beans.PropertyEditorSupport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputFilter;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.rmi.server.RMISocketFactory;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.sql.Driver;
import java.sql.DriverManager;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.naming.spi.NamingManager;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** A program that makes each setting of the JDK that holds for a whole JVM. It prints whether it finds the setting before and after that. */
@SuppressWarnings("deprecation") // Programs still use the factories of sockets.
final class JdkSettings {

    private JdkSettings() {}

    @FunctionalInterface
    private interface Change {
        void make() throws Exception;
    }

    private record Setting(String name, Callable<Boolean> isMade, Change change) {}

    public static void main(String[] arguments) throws Exception {
        for (Setting setting : all()) {
            boolean before = setting.isMade.call();
            setting.change.make();
            System.out.println(setting.name + " " + before + " " + setting.isMade.call());
        }
    }

    /** Returns what a new JVM prints. */
    static List<String> expected() {
        return all().stream().map(setting -> setting.name + " false true").toList();
    }

    private static List<Setting> all() {
        return Stream.of(language(), logging(), network(), security(), services())
                .flatMap(List::stream)
                .toList();
    }

    /** A setting that cannot be read, and fails when it is made again. */
    private static Setting once(String name, Change change) {
        var isMade = new AtomicBoolean();
        return new Setting(name, isMade::get, () -> {
            change.make();
            try {
                change.make();
            } catch (Exception | Error e) {
                isMade.set(true);
            }
        });
    }

    private static List<Setting> language() {
        var printed = new ByteArrayOutputStream();
        return List.of(
                new Setting(
                        "locale", () -> "%.1f".formatted(0.5).equals("0,5"), () -> Locale.setDefault(Locale.of("fo"))),
                new Setting(
                        "zone",
                        () -> ZoneId.systemDefault().getId().equals("Pacific/Niue"),
                        () -> TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Niue"))),
                new Setting("properties", () -> Boolean.getBoolean("mine"), () -> {
                    var all = (Properties) System.getProperties().clone();
                    all.put("mine", "true");
                    System.setProperties(all);
                }),
                new Setting(
                        "in",
                        () -> System.in.available() == 7,
                        () -> System.setIn(new ByteArrayInputStream(new byte[7]))),
                new Setting("err", () -> printed.size() > 0, () -> {
                    PrintStream before = System.err;
                    System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
                    Thread.dumpStack();
                    System.setErr(before);
                }),
                new Setting(
                        "uncaught",
                        () -> Thread.getDefaultUncaughtExceptionHandler() != null,
                        () -> Thread.setDefaultUncaughtExceptionHandler((_, e) -> System.out.println(e))),
                once(
                        "serial filter",
                        () -> ObjectInputFilter.Config.setSerialFilter(_ -> ObjectInputFilter.Status.UNDECIDED)),
                once("filter factory", () -> ObjectInputFilter.Config.setSerialFilterFactory((_, next) -> next)),
                once(
                        "zip",
                        () -> FileSystems.newFileSystem(
                                URI.create("jar:"
                                        + Path.of(System.getProperty("java.home"), "lib/jrt-fs.jar")
                                                .toUri()),
                                Map.of())));
    }

    private static List<Setting> logging() {
        return List.of(
                new Setting(
                        "log level",
                        () -> System.getLogger("mine").isLoggable(System.Logger.Level.TRACE),
                        () -> Logger.getLogger("").setLevel(Level.ALL)),
                new Setting(
                        "log handler",
                        () -> Logger.getGlobal().getHandlers().length == 1,
                        () -> Logger.getGlobal().addHandler(new ConsoleHandler())));
    }

    private static List<Setting> network() {
        ProxySelector proxies = ProxySelector.of(null);
        return List.of(
                once("URL handlers", () -> URL.setURLStreamHandlerFactory(_ -> null)),
                once("content handlers", () -> URLConnection.setContentHandlerFactory(_ -> null)),
                once("sockets", () -> Socket.setSocketImplFactory(() -> null)),
                once("server sockets", () -> ServerSocket.setSocketFactory(() -> null)),
                new Setting(
                        "caches",
                        () -> !URLConnection.getDefaultUseCaches("ftp"),
                        () -> URLConnection.setDefaultUseCaches("ftp", false)),
                new Setting(
                        "redirects",
                        () -> !HttpURLConnection.getFollowRedirects(),
                        () -> HttpURLConnection.setFollowRedirects(false)),
                new Setting(
                        "authenticator",
                        () -> Authenticator.getDefault() != null,
                        () -> Authenticator.setDefault(new Authenticator() {})),
                new Setting(
                        "cookies",
                        () -> CookieHandler.getDefault() != null,
                        () -> CookieHandler.setDefault(new CookieManager())),
                new Setting(
                        "proxies",
                        () -> ProxySelector.getDefault().getClass() == proxies.getClass(),
                        () -> ProxySelector.setDefault(proxies)));
    }

    private static List<Setting> security() {
        return List.of(
                new Setting(
                        "security property",
                        () -> Security.getProperty("mine") != null,
                        () -> Security.setProperty("mine", "")),
                new Setting(
                        "provider",
                        () -> Security.getProvider("mine") != null,
                        () -> Security.addProvider(new Provider("mine", "1", "") {})),
                new Setting(
                        "host names",
                        () -> HttpsURLConnection.getDefaultHostnameVerifier().verify("", null),
                        () -> HttpsURLConnection.setDefaultHostnameVerifier((name, _) -> name.isEmpty())),
                new Setting(
                        "key store",
                        JdkSettings::hasOwnContext,
                        () -> SSLContext.setDefault(SSLContext.getInstance("TLSv1.2"))));
    }

    private static boolean hasOwnContext() {
        try {
            // With this property the default context fails, and quickly.
            System.setProperty("javax.net.ssl.trustStoreType", "none");
            return SSLContext.getDefault().getProtocol().equals("TLSv1.2");
        } catch (NoSuchAlgorithmException e) {
            return false;
        }
    }

    private static List<Setting> services() {
        return List.of(
                once("JNDI", () -> NamingManager.setInitialContextFactoryBuilder(_ -> null)),
                once("JNDI objects", () -> NamingManager.setObjectFactoryBuilder((_, _) -> null)),
                once("RMI", () -> RMISocketFactory.setSocketFactory(RMISocketFactory.getDefaultSocketFactory())),
                once(
                        "MBean",
                        () -> ManagementFactory.getPlatformMBeanServer()
                                .registerMBean(new javax.management.timer.Timer(), new ObjectName("mine:a=b"))),
                new Setting(
                        "MBean servers",
                        () -> MBeanServerFactory.findMBeanServer(null).size() == 2,
                        () -> MBeanServerFactory.createMBeanServer("mine")),
                new Setting(
                        "driver",
                        () -> DriverManager.drivers().anyMatch(driver -> Proxy.isProxyClass(driver.getClass())),
                        () -> DriverManager.registerDriver((Driver) Proxy.newProxyInstance(
                                JdkSettings.class.getClassLoader(),
                                new Class<?>[] {Driver.class},
                                (_, _, _) -> "mine"))),
                new Setting(
                        "editor",
                        () -> PropertyEditorManager.findEditor(Setting.class) != null,
                        () -> PropertyEditorManager.registerEditor(Setting.class, PropertyEditorSupport.class)));
    }
}
