package io.ordeal.docker.image;

import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.system.Image;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The image of the containers that stand next to those of other images. */
public final class SidecarImage {

    private static final List<String> SOURCES = List.of("init.c", "processes.h");

    private SidecarImage() {}

    /** Builds the image if it is missing, and returns its name. */
    public static String provide(Engine engine, Consumer<String> progress) {
        try {
            var sources = new TreeMap<String, Path>();
            try {
                for (String name : SOURCES) {
                    Path source = Files.createTempFile("ordeal-", "-" + name);
                    sources.put(name, source);
                    Files.write(source, resource(name));
                }
                String dockerfile = new String(resource("sidecar.Dockerfile"), StandardCharsets.UTF_8);
                return ImageBuild.of(new Image("ordeal/sidecar", dockerfile, sources))
                        .provide(engine, progress);
            } finally {
                for (Path source : sources.values()) {
                    Files.delete(source);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = SidecarImage.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new FileNotFoundException(name + " is missing from this build");
            }
            return in.readAllBytes();
        }
    }
}
