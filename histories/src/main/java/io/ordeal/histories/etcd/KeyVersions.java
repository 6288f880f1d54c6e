package io.ordeal.histories.etcd;

import io.ordeal.histories.etcd.ReportCommand.Condition;
import io.ordeal.histories.etcd.ReportCommand.Put;
import io.ordeal.histories.etcd.ReportCommand.Range;
import io.ordeal.histories.etcd.ReportRequest.Stored;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The keys of the store during a replay, with all writes so far, so that they can be undone. */
final class KeyVersions {

    private final NavigableMap<String, Held> keys = new TreeMap<>(KeyVersions::compare);
    private final List<Write> writes = new ArrayList<>();

    /** A key that exists, and its lease or 0. */
    record Held(Stored stored, long lease) {}

    /** A change of a key; null stands for a key that does not exist. */
    record Write(
            ReportRequest by,
            long revision,
            String key,
            @Nullable Held before,
            @Nullable Held after) {}

    /** Orders keys as etcd does, by their bytes in UTF-8. */
    static int compare(String one, String other) {
        for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return Integer.compare(one.codePointAt(i), other.codePointAt(i));
            }
        }
        return Integer.compare(one.length(), other.length());
    }

    Optional<Held> get(String key) {
        return Optional.ofNullable(keys.get(key));
    }

    /** Returns the keys of a range in their order, whatever its limit. */
    Collection<Held> in(Range range) {
        if (range.end().isEmpty()) {
            return get(range.start()).stream().toList();
        }
        if (range.end().equals(Range.NO_END)) {
            return keys.tailMap(range.start(), true).values();
        }
        return compare(range.start(), range.end()) < 0
                ? keys.subMap(range.start(), range.end()).values()
                : List.of();
    }

    boolean holds(Condition condition) {
        Optional<Stored> stored = get(condition.key()).map(Held::stored);
        return condition.version() > 0
                ? condition.version() == stored.map(Stored::version).orElse(0L)
                : condition.revision() == stored.map(Stored::revision).orElse(0L);
    }

    void put(Put put, ReportRequest by, long revision) {
        long version = get(put.key()).map(held -> held.stored().version()).orElse(0L) + 1;
        var held = new Held(new Stored(put.key(), put.value(), revision, version), put.lease());
        writes.add(new Write(by, revision, put.key(), keys.put(put.key(), held), held));
    }

    /** Returns whether the key existed. */
    boolean delete(String key, ReportRequest by, long revision) {
        Held before = keys.remove(key);
        if (before != null) {
            writes.add(new Write(by, revision, key, before, null));
        }
        return before != null;
    }

    /** Returns the number of writes so far. */
    int mark() {
        return writes.size();
    }

    List<Write> since(int mark) {
        return writes.subList(mark, writes.size());
    }

    void undo(int mark) {
        while (writes.size() > mark) {
            Write write = writes.removeLast();
            if (write.before() == null) {
                keys.remove(write.key());
            } else {
                keys.put(write.key(), write.before());
            }
        }
    }

    Optional<Write> lastWrite(String key) {
        return writes.reversed().stream().filter(it -> it.key().equals(key)).findFirst();
    }
}
