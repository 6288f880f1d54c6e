package io.ordeal.histories.etcd;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** etcd as one sequential object that keeps every revision. It takes and gives the JSON of reports, and shares no code with the checker. */
final class PlainEtcd {

    static final String COMPACTED = "mvcc: required revision has been compacted";
    static final String FUTURE = "mvcc: required revision is a future revision";

    private record Entry(Object value, long revision, long version, long lease) {}

    /** The keys at revision 0, 1 and so on. */
    private final List<TreeMap<String, Entry>> revisions = new ArrayList<>(List.of(new TreeMap<>(), new TreeMap<>()));

    private final TreeSet<Long> leases = new TreeSet<>();
    /** An id is never used again. */
    private final TreeSet<Long> revoked = new TreeSet<>();

    private long compacted = -1;

    /** Returns a JSON object that can be changed. */
    static Map<String, Object> json(Object... namesAndValues) {
        var map = new LinkedHashMap<String, Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> object(Map<String, Object> map, String name) {
        return (Map<String, Object>) map.getOrDefault(name, Map.of());
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> list(Map<String, Object> map, String name) {
        return (List<Map<String, Object>>) map.getOrDefault(name, List.of());
    }

    static String word(Map<String, Object> map, String name) {
        return (String) map.getOrDefault(name, "");
    }

    static long number(Map<String, Object> map, String name) {
        return ((Number) map.getOrDefault(name, 0L)).longValue();
    }

    PlainEtcd copy() {
        var copy = new PlainEtcd();
        copy.revisions.clear();
        copy.revisions.addAll(revisions);
        copy.leases.addAll(leases);
        copy.revoked.addAll(revoked);
        copy.compacted = compacted;
        return copy;
    }

    long revision() {
        return revisions.size() - 1L;
    }

    long revisionOf(String key) {
        return revisions.getLast().containsKey(key)
                ? revisions.getLast().get(key).revision()
                : 0;
    }

    Map<String, Object> perform(Map<String, Object> input) {
        return switch (word(input, "Type")) {
            case "range" -> range(object(input, "Range"));
            case "txn" -> txn(object(input, "Txn"));
            case "compact" -> compact(number(object(input, "Compact"), "Revision"));
            case "leaseGrant" -> {
                leases.add(number(object(input, "LeaseGrant"), "LeaseID"));
                yield json("Revision", revision());
            }
            case "leaseRevoke" -> {
                long lease = number(object(input, "LeaseRevoke"), "LeaseID");
                var keys = new TreeMap<>(revisions.getLast());
                revoked.add(lease);
                if (keys.values().removeIf(entry -> entry.lease() == lease)) {
                    revisions.add(keys);
                }
                yield json("Revision", revision());
            }
            default -> json();
        };
    }

    private Map<String, Object> compact(long at) {
        if (at <= compacted || at > revision()) {
            return json("ClientError", at <= compacted ? COMPACTED : FUTURE);
        }
        compacted = at;
        return json();
    }

    private Map<String, Object> range(Map<String, Object> range) {
        long at = number(range, "Revision") == 0 ? revision() : number(range, "Revision");
        if (at < compacted || at > revision()) {
            return json("ClientError", at < compacted ? COMPACTED : FUTURE);
        }
        return json("Range", found(revisions.get((int) at), range), "Revision", revision());
    }

    private static Map<String, Object> found(SortedMap<String, Entry> keys, Map<String, Object> range) {
        String start = word(range, "Start");
        String end = word(range, "End");
        Map<String, Entry> all = keys.subMap(start, end.isEmpty() ? start + "\0" : end);
        var found = new ArrayList<Map<String, Object>>();
        all.forEach((key, entry) -> {
            if (number(range, "Limit") == 0 || found.size() < number(range, "Limit")) {
                found.add(stored(entry, range.containsKey("KeysOnly")));
                found.getLast().put("Key", key);
            }
        });
        return json("KVs", found, "Count", (long) all.size());
    }

    private static Map<String, Object> stored(Entry entry, boolean keysOnly) {
        return json(
                "Value", json("Value", keysOnly ? "" : entry.value()),
                "ModRevision", entry.revision(),
                "Version", entry.version());
    }

    private Map<String, Object> txn(Map<String, Object> txn) {
        var keys = new TreeMap<>(revisions.getLast());
        boolean holds = list(txn, "Conditions").stream().allMatch(condition -> {
            Entry entry = keys.getOrDefault(word(condition, "Key"), new Entry("", 0, 0, 0));
            return number(condition, "ExpectedVersion") > 0
                    ? number(condition, "ExpectedVersion") == entry.version()
                    : number(condition, "ExpectedRevision") == entry.revision();
        });
        var results = new ArrayList<Map<String, Object>>();
        for (Map<String, Object> step : list(txn, holds ? "OperationsOnSuccess" : "OperationsOnFailure")) {
            Map<String, Object> put = object(step, "Put");
            long lease = number(put, "LeaseID");
            if (lease != 0 && (!leases.contains(lease) || revoked.contains(lease))) {
                return json("Error", "etcdserver: requested lease not found");
            }
            if (step.containsKey("Range")) {
                results.add(found(keys, object(step, "Range")));
            } else if (step.containsKey("Delete")) {
                results.add(json("Deleted", keys.remove(word(object(step, "Delete"), "Key")) == null ? 0L : 1L));
            } else {
                Entry before = keys.getOrDefault(word(put, "Key"), new Entry("", 0, 0, 0));
                Object value = word(object(put, "Value"), "Value");
                keys.put(word(put, "Key"), new Entry(value, revision() + 1, before.version() + 1, lease));
                results.add(json());
            }
        }
        if (!keys.equals(revisions.getLast())) {
            revisions.add(keys);
        }
        return json("Txn", json("Failure", !holds, "Results", results), "Revision", revision());
    }

    /** Returns the events of a revision for the keys with a prefix, in the order of the keys. */
    List<Map<String, Object>> events(long revision, String prefix) {
        TreeMap<String, Entry> before = revisions.get((int) revision - 1);
        TreeMap<String, Entry> after = revisions.get((int) revision);
        var events = new ArrayList<Map<String, Object>>();
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .filter(key -> key.startsWith(prefix) && !Objects.equals(before.get(key), after.get(key)))
                .forEach(key -> {
                    var event = json("Key", key, "Revision", revision, "IsCreate", !before.containsKey(key));
                    event.put("Type", after.containsKey(key) ? "put-operation" : "delete-operation");
                    if (after.containsKey(key)) {
                        event.put("Value", json("Value", after.get(key).value()));
                    }
                    if (before.containsKey(key)) {
                        event.put("PrevValue", stored(before.get(key), false));
                    }
                    events.add(event);
                });
        return events;
    }
}
