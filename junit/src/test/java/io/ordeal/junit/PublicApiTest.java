package io.ordeal.junit;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.runner.Runner;
import io.ordeal.histories.op.History;
import io.ordeal.histories.txn.Anomaly;
import io.ordeal.histories.txn.ConsistencyModel;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs compiled against released versions of the libraries go on compiling and running: {@code public-api.txt} lists the
 * public types and members of commits 6fda396, 0f30884e and ecc5e409, and all of them still exist with the same signature.
 *
 * <p>What is new may be added, except where it breaks user code: a method that implementations of an interface would
 * have to add, and a case that an exhaustive {@code switch} would have to add. Only anomalies and consistency models may become
 * more, as research names new ones.
 *
 * <p>The list also has the types of other packages that these signatures or the manual use. Their members stay, but they may get
 * more cases and components.
 */
class PublicApiTest {

    private static final Path RELEASED = Path.of("src/test/resources/public-api.txt");
    private static final Map<Class<?>, List<String>> PACKAGES = Map.of(
            History.class,
            List.of(
                    "histories.assertj",
                    "histories.audit",
                    "histories.check",
                    "histories.checker",
                    "histories.format",
                    "histories.model",
                    "histories.object",
                    "histories.op",
                    "histories.record",
                    "histories.txn"),
            Runner.class,
            List.of("harness.runner"),
            Ordeal.class,
            List.of("junit"));
    private static final List<String> IN_THE_MANUAL = List.of("jvm.Program", "nemesis.schedule.FaultPackages");
    private static final Pattern TYPE =
            Pattern.compile("\\b(harness|histories|nemesis|jvm|docker)\\.[a-z.]*[A-Z][\\w$]*");
    private static final Pattern CLOSED_LIST = Pattern.compile("(permits|components|constants) .*");
    private static final List<Class<?>> GROWING = List.of(Anomaly.class, ConsistencyModel.class);
    private static final String ROOT = "io.ordeal.";
    private static final List<String> OF_EVERY_OBJECT = List.of("equals", "hashCode", "toString");
    private static final String INDENT = "    ";
    private static final String MUST_IMPLEMENT = "implementations need ";

    @Test
    void releasedApiIsStillThere() throws IOException {
        var breaks = new ArrayList<String>();
        List<String> lines = Files.readAllLines(RELEASED);
        for (int i = 0; i < lines.size(); i++) {
            String name = lines.get(i);
            var released = new TreeSet<String>();
            while (i + 1 < lines.size() && lines.get(i + 1).startsWith(INDENT)) {
                released.add(lines.get(++i).strip());
            }
            SortedSet<String> present = signatures(name);
            released.stream()
                    .filter(signature -> !present.contains(signature))
                    .forEach(signature -> breaks.add(name + " no longer has: " + signature));
            present.stream()
                    .filter(signature -> signature.startsWith(MUST_IMPLEMENT) && !released.contains(signature))
                    .forEach(signature -> breaks.add(name + ": " + signature + ", which is new"));
        }
        assertThat(breaks).isEmpty();
    }

    /** Prints the API of the classes on the class path, as {@code public-api.txt} has it. Use it after a release. */
    static void main() throws IOException, URISyntaxException {
        var names = new TreeSet<String>();
        for (var module : PACKAGES.entrySet()) {
            Path classes = Path.of(module.getKey()
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            for (String each : module.getValue()) {
                try (Stream<Path> files = Files.list(classes.resolve((ROOT + each).replace('.', '/')))) {
                    files.map(file -> each + "." + file.getFileName().toString().replace(".class", ""))
                            .forEach(names::add);
                }
            }
        }
        var used = new TreeSet<>(IN_THE_MANUAL);
        names.forEach(name -> used.addAll(typesIn(name)));
        // What a builder or a result of these returns is needed as well.
        List.copyOf(used)
                .forEach(name -> typesIn(name).stream()
                        .filter(type -> type.startsWith(name + "$"))
                        .forEach(used::add));
        used.removeAll(names);
        names.addAll(used);
        for (String name : names) {
            SortedSet<String> signatures = signatures(name);
            signatures.removeIf(
                    each -> used.contains(name) && CLOSED_LIST.matcher(each).matches());
            if (!signatures.isEmpty()) {
                IO.println(name);
                signatures.forEach(signature -> IO.println(INDENT + signature));
            }
        }
    }

    /** Returns the types of this project that the signatures of a type name. */
    private static List<String> typesIn(String name) {
        return signatures(name).stream()
                .flatMap(signature -> TYPE.matcher(signature).results())
                .map(MatchResult::group)
                .toList();
    }

    /** Returns what user code can rely on in a type; nothing if the type is missing or not public. */
    private static SortedSet<String> signatures(String name) {
        var signatures = new TreeSet<String>();
        Class<?> type;
        try {
            type = Class.forName(ROOT + name, false, Ordeal.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return signatures;
        }
        if (!isPublic(type)) {
            return signatures;
        }
        boolean extensible = !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && !type.isEnum();
        signatures.add(kind(type) + (extensible ? ", extensible" : ""));
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
                .forEach(parent -> signatures.add("is a " + name(parent)));
        signatures.add("is a Object"); // Also one with another superclass.
        if (type.isSealed()) {
            signatures.add("permits " + names(type.getPermittedSubclasses()));
        }
        if (type.isRecord()) {
            signatures.add("components ("
                    + Arrays.stream(type.getRecordComponents())
                            .map(component -> name(component.getGenericType()) + " " + component.getName())
                            .collect(joining(", ", "", ")")));
        }
        if (type.isEnum()) {
            List<String> constants = Arrays.stream(type.getFields())
                    .filter(Field::isEnumConstant)
                    .map(Field::getName)
                    .toList();
            if (GROWING.contains(type)) {
                constants.forEach(constant -> signatures.add("constant " + constant));
            } else {
                signatures.add("constants " + String.join(", ", constants));
            }
        }
        Arrays.stream(type.getFields())
                .filter(field -> !field.isEnumConstant())
                .forEach(field -> signatures.add(
                        modifier(field.getModifiers()) + name(field.getGenericType()) + " " + field.getName()));
        Arrays.stream(type.getConstructors())
                .forEach(constructor -> signatures.add("new" + parametersAndExceptions(constructor)));
        for (Method method : type.getMethods()) {
            boolean ours = method.getDeclaringClass().getName().startsWith(ROOT);
            if (ours && !method.isSynthetic() && !OF_EVERY_OBJECT.contains(method.getName())) {
                String called = method.getName() + parametersAndExceptions(method);
                signatures.add(modifier(method.getModifiers()) + name(method.getGenericReturnType()) + " " + called);
                if (extensible && Modifier.isAbstract(method.getModifiers())) {
                    signatures.add(MUST_IMPLEMENT + called);
                }
            }
        }
        return signatures;
    }

    private static boolean isPublic(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }

    private static String kind(Class<?> type) {
        String kind = type.isInterface() ? "interface" : type.isRecord() ? "record" : type.isEnum() ? "enum" : "class";
        return type.getTypeParameters().length == 0 ? kind : kind + "<" + names(type.getTypeParameters()) + ">";
    }

    private static String modifier(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String parametersAndExceptions(Executable called) {
        String parameters = names(called.getGenericParameterTypes());
        String checked = Arrays.stream(called.getExceptionTypes())
                .filter(type -> !RuntimeException.class.isAssignableFrom(type) && !Error.class.isAssignableFrom(type))
                .map(PublicApiTest::name)
                .sorted()
                .collect(joining(", "));
        return "(" + (called.isVarArgs() ? parameters.replaceAll("\\[]$", "...") : parameters) + ")"
                + (checked.isEmpty() ? "" : " throws " + checked);
    }

    private static String names(Type... types) {
        return Arrays.stream(types).map(PublicApiTest::name).collect(joining(", "));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("\\b(io\\.ordeal|java\\.lang|java\\.util)\\.", "");
    }
}
