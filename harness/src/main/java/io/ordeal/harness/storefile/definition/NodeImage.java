package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.storefile.definition.YamlFields.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The image of a version of a store.
 *
 * @param name of the image, or the folder with its Dockerfile, relative to the file that describes the store
 * @param isFolder whether it is built from that folder
 */
public record NodeImage(String name, boolean isFolder) {

    private static final String BUILD = "build";
    private static final String VERSIONS = "versions";

    /** Returns the images of a store, the earliest version first; none if its file has none. */
    static List<NodeImage> parse(YamlFields fields) {
        List<YamlValue> given = Stream.of("image", BUILD, VERSIONS)
                .flatMap(name -> fields.find(name).stream())
                .toList();
        if (given.size() > 1) {
            throw given.getLast()
                    .problem("there is %s, too; remove one of them"
                            .formatted(given.getFirst().name()));
        }
        Optional<YamlValue> versions = fields.find(VERSIONS);
        if (versions.isEmpty()) {
            return given.stream()
                    .map(field -> new NodeImage(field.text(), field.name().equals(BUILD)))
                    .toList();
        }
        List<NodeImage> images =
                versions.get().elements().stream().map(NodeImage::version).toList();
        if (images.stream().distinct().count() < Math.max(2, images.size())) {
            throw versions.get().problem("needs two or more different images, such as versions: [shop:1, shop:2]");
        }
        return images;
    }

    private static NodeImage version(YamlValue value) {
        if (value.isText()) {
            return new NodeImage(value.text(), false);
        }
        YamlFields folder = value.fields().only(List.of(BUILD));
        return new NodeImage(
                folder.get(BUILD, "the folder of a Dockerfile, such as build: .")
                        .text(),
                true);
    }
}
