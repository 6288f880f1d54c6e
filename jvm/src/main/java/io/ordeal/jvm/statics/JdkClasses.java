package io.ordeal.jvm.statics;

import java.util.Set;
import java.util.stream.Collectors;

/** The classes that programs get from the JDK. They are named as in {@code java/lang/String}. */
final class JdkClasses {

    private static final Set<String> PACKAGES = ModuleLayer.boot().modules().stream()
            .flatMap(module -> module.getPackages().stream())
            .map(name -> name.replace('.', '/'))
            .collect(Collectors.toSet());

    private JdkClasses() {}

    static boolean has(String name) {
        return name.startsWith("[") || PACKAGES.contains(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
    }

    static boolean isEnum(String name) {
        try {
            return Class.forName(name.replace('/', '.'), false, ClassLoader.getPlatformClassLoader())
                    .isEnum();
        } catch (ClassNotFoundException _) {
            return false;
        }
    }
}
