package io.ordeal.histories.etcd;

import static io.ordeal.histories.etcd.PlainEtcd.json;
import static io.ordeal.histories.etcd.PlainEtcd.list;
import static io.ordeal.histories.etcd.PlainEtcd.number;
import static io.ordeal.histories.etcd.PlainEtcd.object;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** A report of a correct etcd, in which one thing can then be changed. */
final class RandomReport {

    final List<Map<String, Object>> requests = new ArrayList<>();
    final List<Map<String, Object>> watches = new ArrayList<>();

    private final SplittableRandom random;
    private final int keys;
    private final PlainEtcd etcd = new PlainEtcd();
    private final List<Long> times = new ArrayList<>(List.of(0L, 0L));
    private long leases;
    private long values;

    /** @param unknown the percentage of requests without an answer; half of them take effect */
    RandomReport(long seed, int size, int keys, int unknown) {
        this.random = new SplittableRandom(seed);
        this.keys = keys;
        var start = json("Type", "range", "Range", json("Start", "k"));
        requests.add(json("ClientId", 0L, "Input", start, "Call", 1L, "Output", etcd.perform(start), "Return", 2L));
        for (long client = 1; client <= size; client++) {
            long now = 100 + 10 * client;
            Map<String, Object> input = input();
            // Without an answer, a client would not know the id of its lease.
            boolean isUnknown = random.nextInt(100) < unknown && !input.containsKey("LeaseGrant");
            Map<String, Object> output = isUnknown && random.nextBoolean() ? json() : etcd.perform(input);
            var request = json("ClientId", client, "Input", input, "Call", now - random.nextInt(35));
            request.put("Output", isUnknown ? json("Error", "context deadline exceeded") : output);
            request.put("Return", now + random.nextInt(35));
            requests.add(request);
            if (times.size() <= etcd.revision()) {
                times.add(now);
            }
        }
    }

    private String key() {
        return "k" + random.nextInt(keys);
    }

    private Map<String, Object> input() {
        long near = Math.max(1, etcd.revision() + 1 - random.nextInt(4));
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> json("Type", "range", "Range", range());
            case 3, 4 -> {
                Map<String, Object> range = range();
                range.put("Revision", near);
                yield json("Type", "range", "Range", range);
            }
            case 5 -> json("Type", "leaseGrant", "LeaseGrant", json("LeaseID", ++leases));
            case 6 -> leases == 0 ? txn() : json("Type", "leaseRevoke", "LeaseRevoke", json("LeaseID", lease()));
            case 7, 8 -> json("Type", "compact", "Compact", json("Revision", near));
            default -> txn();
        };
    }

    private long lease() {
        return Math.max(1, leases - random.nextInt(2));
    }

    private Map<String, Object> range() {
        return switch (random.nextInt(6)) {
            case 0, 1 -> json("Start", "k", "End", "l");
            case 2 -> json("Start", key(), "End", "l", "Limit", 1L);
            case 3 -> json("Start", "k", "End", "l", "KeysOnly", true);
            default -> json("Start", key());
        };
    }

    private Map<String, Object> txn() {
        Map<String, Object> txn = json("OperationsOnSuccess", steps());
        if (random.nextInt(3) == 0) {
            String key = key();
            txn.put(
                    "Conditions",
                    List.of(
                            random.nextBoolean()
                                    ? json("Key", key, "ExpectedVersion", 1L + random.nextInt(2))
                                    : json("Key", key, "ExpectedRevision", etcd.revisionOf(key))));
            txn.put("OperationsOnFailure", random.nextBoolean() ? steps() : List.of());
        }
        return json("Type", "txn", "Txn", txn);
    }

    /** No two steps have the same key, and their keys are in order. */
    private List<Map<String, Object>> steps() {
        List<String> chosen = random.nextInt(3) == 0 ? List.of(key(), key()) : List.of(key());
        return chosen.stream().distinct().sorted().map(this::step).toList();
    }

    private Map<String, Object> step(String key) {
        int kind = random.nextInt(8);
        if (kind < 3) {
            return kind == 0
                    ? json("Type", "range-operation", "Range", json("Start", key))
                    : json("Type", "delete-operation", "Delete", json("Key", key));
        }
        values += random.nextInt(8) == 0 ? 0 : 1;
        long lease = leases > 0 && random.nextBoolean() ? lease() : 0;
        return json(
                "Type",
                "put-operation",
                "Put",
                json("Key", key, "Value", json("Value", "v" + values), "LeaseID", lease));
    }

    /** Adds a watch from a revision to the end, with a response for each revision. */
    RandomReport watch(String prefix, long from) {
        var responses = new ArrayList<Map<String, Object>>();
        for (long revision = Math.max(2, from); revision <= etcd.revision(); revision++) {
            List<Map<String, Object>> events = etcd.events(revision, prefix);
            long time = times.get((int) revision) + 40;
            responses.add(
                    events.isEmpty()
                            ? json("IsProgressNotify", true, "Revision", revision, "Time", time)
                            : json("Events", events, "Time", time));
        }
        watches.add(json("Request", json("Key", prefix, "Revision", from, "WithPrefix", true), "Responses", responses));
        return this;
    }

    /** Changes something. The report may still be valid afterwards. */
    void change() {
        Map<String, Object> request = requests.get(1 + random.nextInt(requests.size() - 1));
        switch (random.nextInt(8)) {
            case 0 -> requests.remove(request);
            case 1, 2 -> {
                long shift = random.nextInt(-60, 60);
                request.put("Call", number(request, "Call") + shift);
                request.put("Return", number(request, "Return") + shift);
            }
            case 3 -> changeWatch();
            case 4 -> {
                if (object(request, "Input").containsKey("Compact")) {
                    request.put("Output", random.nextBoolean() ? json() : json("ClientError", PlainEtcd.COMPACTED));
                } else {
                    changeField(object(request, "Input"));
                }
            }
            default -> changeField(object(request, "Output"));
        }
    }

    private void changeWatch() {
        List<Map<String, Object>> responses = watches.isEmpty() ? List.of() : list(watches.getFirst(), "Responses");
        if (!responses.isEmpty()) {
            int place = random.nextInt(responses.size());
            switch (random.nextInt(4)) {
                case 0 -> responses.remove(place);
                case 1 -> responses.add(responses.get(place));
                default ->
                    list(responses.get(place), "Events").stream().findFirst().ifPresent(this::changeField);
            }
        }
    }

    private void changeField(Map<String, Object> root) {
        var fields = new ArrayList<Map.Entry<String, Object>>();
        collect(root, fields);
        if (!fields.isEmpty()) {
            Map.Entry<String, Object> field = fields.get(random.nextInt(fields.size()));
            field.setValue(
                    switch (field.getValue()) {
                        case Long number when field.getKey().equals("Deleted") -> 1 - number;
                        case Long number -> Math.max(1, number + (random.nextBoolean() ? 1 : -1));
                        case Boolean flag -> !flag;
                        case List<?> found -> found.subList(Math.min(1, found.size()), found.size());
                        default -> "v" + random.nextLong(values + 1);
                    });
        }
    }

    private static void collect(Map<String, Object> map, List<Map.Entry<String, Object>> fields) {
        for (Map.Entry<String, Object> field : map.entrySet()) {
            String name = field.getKey();
            if (field.getValue() instanceof Map) {
                // The id of a grant stays: etcd never gives one twice.
                collect(name.equals("LeaseGrant") ? Map.of() : object(map, name), fields);
            } else if (field.getValue() instanceof List) {
                list(map, name).forEach(each -> collect(each, fields));
            }
            boolean isPlain = field.getValue() instanceof Long || name.equals("Failure") || name.equals("IsCreate");
            if (isPlain || name.equals("KVs") || (name.equals("Value") && field.getValue() instanceof String)) {
                fields.add(field);
            }
        }
    }

    Path write(Path folder) throws IOException {
        Path client = Files.createDirectories(folder.resolve("client-1"));
        Files.write(
                client.resolve(EtcdReport.REQUESTS),
                requests.stream().map(RandomReport::text).toList());
        Files.write(
                client.resolve(EtcdReport.WATCHES),
                watches.stream().map(RandomReport::text).toList());
        return folder;
    }

    static String text(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(field -> text(field.getKey()) + ":" + text(field.getValue()))
                        .collect(joining(",", "{", "}"));
            case List<?> list -> list.stream().map(RandomReport::text).collect(joining(",", "[", "]"));
            case String text -> "\"" + text + "\"";
            default -> value.toString();
        };
    }
}
