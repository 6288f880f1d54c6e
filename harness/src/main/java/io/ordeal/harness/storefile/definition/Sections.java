package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.workload.DataKind;
import io.ordeal.harness.workload.StoreOperation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The fields of a store file that hold the operations of a kind of data, such as {@code queue:}. */
final class Sections {

    private Sections() {}

    /** Returns their names. */
    static List<String> names() {
        return Stream.of(DataKind.values())
                .filter(kind -> kind != DataKind.KEYS)
                .map(DataKind::field)
                .toList();
    }

    /**
     * Returns the fields of a file that describe the operations on a kind of data; empty if it has none for it.
     *
     * @param others names that they may have beside those of operations
     */
    static Optional<YamlFields> find(YamlFields file, DataKind kind, String... others) {
        List<String> known = Stream.concat(kind.operations().stream().map(StoreOperation::name), Stream.of(others))
                .toList();
        return kind == DataKind.KEYS
                ? Optional.of(file)
                : file.find(kind.field()).map(section -> section.fields().only(known));
    }
}
