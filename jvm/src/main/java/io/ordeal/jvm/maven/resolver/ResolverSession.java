package io.ordeal.jvm.maven.resolver;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.ContextOverrides.SnapshotUpdatePolicy;
import eu.maveniverse.maven.mima.runtime.standalonestatic.StandaloneStaticRuntime;
import io.ordeal.jvm.host.UserCache;
import io.ordeal.jvm.maven.MavenBuild;
import io.ordeal.jvm.maven.PublishedJars.Request;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.maven.settings.RepositoryPolicy;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.TransferEvent;

/** Sets Maven Resolver up with the user's settings and the options of a build. */
final class ResolverSession {

    private final MavenBuild build;
    private final Path cache;

    /** The user's folder {@code .m2}, which need not exist. */
    private final Path home;

    ResolverSession(Request request) {
        build = request.build();
        cache = Path.of(request.cache());
        List<Path> homes = Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
                .filter(Objects::nonNull)
                .map(Path::of)
                .filter(folder -> folder.isAbsolute() && Files.isDirectory(folder))
                .map(folder -> folder.resolve(".m2"))
                .toList();
        home = homes.stream()
                .filter(Files::isReadable)
                .findFirst()
                .or(() -> homes.stream().filter(UserCache::isWritable).findFirst())
                .orElse(cache);
    }

    /** Returns the global settings and the user's, merged. */
    Settings settings() throws IOException, SettingsBuildingException {
        for (String named : new String[] {build.settings(), build.globalSettings()}) {
            if (named != null && !Files.isReadable(Path.of(named))) {
                throw new IOException("Maven's settings cannot be read from " + named);
            }
        }
        var request = new DefaultSettingsBuildingRequest()
                .setGlobalSettingsFile(build.globalSettings() == null ? null : new File(build.globalSettings()))
                .setUserSettingsFile(
                        build.settings() == null ? home.resolve("settings.xml").toFile() : new File(build.settings()))
                .setSystemProperties(systemProperties());
        request.getUserProperties().putAll(build.properties());
        Settings settings =
                new DefaultSettingsBuilderFactory().newInstance().build(request).getEffectiveSettings();
        // Maven takes SNAPSHOTs from a repository that says nothing about them, but MIMA does not.
        settings.getProfiles().stream()
                .flatMap(profile -> profile.getRepositories().stream())
                .filter(repository -> repository.getSnapshots() == null)
                .forEach(repository -> repository.setSnapshots(new RepositoryPolicy()));
        return settings;
    }

    /** Returns the properties that Maven offers to POMs and settings. */
    static Properties systemProperties() {
        var properties = (Properties) System.getProperties().clone();
        System.getenv().forEach((name, value) -> properties.setProperty("env." + name, value));
        return properties;
    }

    /** @param names for the line that announces downloads */
    Context open(Settings settings, List<String> names) {
        var properties = new TreeMap<>(build.properties());
        // Downloads POMs in parallel.
        properties.putIfAbsent("aether.dependencyCollector.impl", "bf");
        Path local = Optional.ofNullable(properties.get(MavenBuild.LOCAL_REPOSITORY))
                .or(() -> Optional.ofNullable(settings.getLocalRepository()))
                .map(Path::of)
                .orElse(home.resolve("repository"));
        if (!UserCache.isWritable(local)) {
            // Its jars are still used.
            properties.merge("maven.repo.local.tail", local.toString(), (others, own) -> own + "," + others);
            local = cache.resolve("repository");
        }
        return new StandaloneStaticRuntime()
                .create(ContextOverrides.create()
                        .withBasedirOverride(Path.of(build.folder()))
                        .withMavenUserHomeOverride(home)
                        .withLocalRepositoryOverride(local)
                        .withUserSettings(true)
                        .withEffectiveSettings(settings)
                        .withActiveProfileIds(profiles(build, true))
                        .withInactiveProfileIds(profiles(build, false))
                        .userProperties(properties)
                        .offline(build.offline() || settings.isOffline())
                        .snapshotUpdatePolicy(
                                build.updatesSnapshots() ? SnapshotUpdatePolicy.ALWAYS : SnapshotUpdatePolicy.NEVER)
                        .repositories(List.of())
                        .addRepositoriesOp(ContextOverrides.AddRepositoriesOp.APPEND)
                        .keepBareRepositories(true)
                        .transferListener(new FirstDownload(names))
                        .build());
    }

    static List<String> profiles(MavenBuild build, boolean active) {
        return build.profiles().stream()
                .filter(name -> name.startsWith("!") != active)
                .map(name -> name.replace("!", ""))
                .toList();
    }

    /** Says why a test waits. */
    private static final class FirstDownload extends AbstractTransferListener {

        private final List<String> names;
        private final AtomicBoolean told = new AtomicBoolean();

        FirstDownload(List<String> names) {
            this.names = names;
        }

        @Override
        public void transferInitiated(TransferEvent event) {
            if (!event.getResource().getResourceName().endsWith("maven-metadata.xml") && !told.getAndSet(true)) {
                System.err.println("Downloading the jars of " + String.join(", ", names));
            }
        }
    }
}
