package io.ordeal.histories.etcd;

import static io.ordeal.histories.etcd.PlainEtcd.list;
import static io.ordeal.histories.etcd.PlainEtcd.number;
import static io.ordeal.histories.etcd.PlainEtcd.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Decides a small report by trying every order of its requests that their times allow, with and without each request of unknown outcome. */
final class AllOrders {

    private final List<Map<String, Object>> watches;

    private AllOrders(List<Map<String, Object>> watches) {
        this.watches = watches;
    }

    static boolean explain(RandomReport report) {
        return new AllOrders(report.watches).explain(new PlainEtcd(), report.requests, 0);
    }

    private static boolean isUnknown(Map<String, Object> request) {
        return object(request, "Output").containsKey("Error");
    }

    /** @param now the earliest time at which the next request can take effect */
    private boolean explain(PlainEtcd etcd, List<Map<String, Object>> left, long now) {
        long deadline = left.stream()
                .filter(request -> !isUnknown(request))
                .mapToLong(request -> number(request, "Return"))
                .min()
                .orElse(Long.MAX_VALUE);
        if (deadline == Long.MAX_VALUE && watches.stream().allMatch(watch -> isRight(watch, etcd))) {
            return true;
        }
        for (Map<String, Object> request : left) {
            long time = Math.max(now, number(request, "Call"));
            if (time > deadline || time > seen(etcd.revision() + 1)) {
                continue;
            }
            PlainEtcd next = etcd.copy();
            Map<String, Object> output = next.perform(object(request, "Input"));
            var rest = new ArrayList<>(left);
            rest.remove(request);
            if ((isUnknown(request) || output.equals(object(request, "Output"))) && explain(next, rest, time)) {
                return true;
            }
        }
        return false;
    }

    private static long revision(Map<String, Object> response) {
        return list(response, "Events").stream()
                .mapToLong(event -> number(event, "Revision"))
                .max()
                .orElse(number(response, "Revision"));
    }

    /** Returns when a watch first showed that the store had a revision. */
    private long seen(long revision) {
        return watches.stream()
                .flatMap(watch -> list(watch, "Responses").stream())
                .filter(response -> revision(response) >= revision)
                .mapToLong(response -> number(response, "Time"))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Each response has all events of the revisions since the last one. */
    private static boolean isRight(Map<String, Object> watch, PlainEtcd etcd) {
        Map<String, Object> request = object(watch, "Request");
        long next = Math.max(2, number(request, "Revision"));
        for (Map<String, Object> response : list(watch, "Responses")) {
            if (revision(response) > etcd.revision() || revision(response) < next - 1) {
                return false;
            }
            var expected = new ArrayList<Map<String, Object>>();
            for (; next <= revision(response); next++) {
                expected.addAll(etcd.events(next, PlainEtcd.word(request, "Key")));
            }
            if (!expected.equals(list(response, "Events"))) {
                return false;
            }
        }
        return true;
    }
}
