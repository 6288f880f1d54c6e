package io.ordeal.server.api;

import static java.util.stream.Collectors.toMap;

import io.ordeal.server.keys.Text;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters of the keys API. */
enum Parameter {
    PREV_INDEX("prevIndex"),
    WAIT_INDEX("waitIndex"),
    RECURSIVE("recursive"),
    SORTED("sorted"),
    WAIT("wait"),
    DIR("dir"),
    QUORUM("quorum"),
    STREAM("stream"),
    PREV_VALUE("prevValue"),
    NO_VALUE_ON_SUCCESS("noValueOnSuccess"),
    TTL("ttl"),
    PREV_EXIST("prevExist"),
    REFRESH("refresh"),
    VALUE("value");

    private static final int LENGTH_MAX = 16;
    private static final Map<String, Parameter> BY_WORD =
            Stream.of(values()).collect(toMap(Parameter::word, parameter -> parameter));

    private final String word;

    Parameter(String word) {
        this.word = word;
    }

    /** The name in requests. */
    String word() {
        return word;
    }

    static Optional<Parameter> of(Text name) {
        return name.length() > LENGTH_MAX ? Optional.empty() : Optional.ofNullable(BY_WORD.get(name.toString()));
    }
}
