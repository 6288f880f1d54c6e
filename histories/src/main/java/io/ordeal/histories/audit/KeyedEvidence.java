package io.ordeal.histories.audit;

import java.util.Comparator;
import java.util.List;

/**
 * The findings on several independent objects.
 *
 * @param keys in the order in which they first appear
 */
public record KeyedEvidence(List<OfKey> keys) implements Evidence {

    public KeyedEvidence {
        keys = List.copyOf(keys);
    }

    /** The finding on one object. */
    public record OfKey(Object key, Finding finding) {}

    @Override
    public String violation() {
        return invalid().stream()
                .map(key -> key.finding().evidence().violation())
                .min(Comparator.naturalOrder())
                .orElse("");
    }

    /** Returns the objects with a violation. */
    public List<OfKey> invalid() {
        return keys.stream()
                .filter(it -> it.finding() instanceof Finding.Invalid)
                .toList();
    }

    /** Returns the objects with an unknown finding. */
    public List<OfKey> unknown() {
        return keys.stream()
                .filter(it -> it.finding() instanceof Finding.Unknown)
                .toList();
    }
}
