package io.ordeal.server.api;

import io.ordeal.server.keys.Condition;
import io.ordeal.server.keys.KeyNode;
import io.ordeal.server.keys.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;

/** The typed parameters of a request. Values are valid if {@link #problem} is empty. */
record Parameters(String method, FormParameters form) {

    private static final long LATEST_MILLIS =
            Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

    /** What may be wrong with each parameter, in etcd's order, which is visible to clients. */
    private static final List<Map.Entry<Parameter, BiFunction<Parameters, Parameter, Optional<EtcdError>>>> CHECKS =
            List.of(
                    Map.entry(Parameter.PREV_INDEX, Parameters::badIndex),
                    Map.entry(Parameter.WAIT_INDEX, Parameters::badIndex),
                    Map.entry(Parameter.RECURSIVE, Parameters::badFlag),
                    Map.entry(Parameter.SORTED, Parameters::badFlag),
                    Map.entry(Parameter.WAIT, Parameters::badFlag),
                    Map.entry(Parameter.DIR, Parameters::badFlag),
                    Map.entry(Parameter.QUORUM, Parameters::badFlag),
                    Map.entry(Parameter.STREAM, Parameters::badFlag),
                    Map.entry(Parameter.WAIT, (given, _) -> given.badWait()),
                    Map.entry(Parameter.PREV_VALUE, (given, _) -> given.badPrevValue()),
                    Map.entry(Parameter.NO_VALUE_ON_SUCCESS, Parameters::badFlag),
                    Map.entry(Parameter.TTL, (given, _) -> given.badTtl()),
                    Map.entry(Parameter.PREV_EXIST, Parameters::badUnquotedFlag),
                    Map.entry(Parameter.REFRESH, Parameters::badUnquotedFlag),
                    Map.entry(Parameter.REFRESH, (given, _) -> given.badRefresh()));

    /** The first invalid parameter. */
    Optional<EtcdError> problem() {
        Optional<EtcdError> problem = form.problem().map(EtcdError::invalidForm);
        for (var check : CHECKS) {
            if (problem.isEmpty() && form.value(check.getKey()).isPresent()) {
                problem = check.getValue().apply(this, check.getKey());
            }
        }
        return problem;
    }

    boolean is(Parameter field) {
        return flag(field).orElse(false);
    }

    /** Empty if the parameter is missing. */
    Optional<Boolean> flag(Parameter field) {
        return form.value(field).flatMap(Parameters::parseBoolean);
    }

    Optional<Text> text(Parameter field) {
        return form.value(field);
    }

    /** The condition of {@code prevValue} and {@code prevIndex}; a {@code prevIndex} of 0 is no condition. */
    Optional<Condition> condition() {
        Optional<Text> value = form.value(Parameter.PREV_VALUE);
        OptionalLong index =
                form.value(Parameter.PREV_INDEX).map(Parameters::parseUnsigned).orElse(OptionalLong.empty());
        OptionalLong demanded = index.orElse(0) == 0 ? OptionalLong.empty() : index;
        return value.isEmpty() && demanded.isEmpty() ? Optional.empty() : Optional.of(new Condition(value, demanded));
    }

    /** The first index to watch; 0 for new events only. Indices never exceed a signed number. */
    long waitIndex() {
        long index = form.value(Parameter.WAIT_INDEX)
                .map(Parameters::parseUnsigned)
                .orElse(OptionalLong.empty())
                .orElse(0);
        return index < 0 ? Long.MAX_VALUE : index;
    }

    /** The expiry of a node written at {@code now}; limited to the latest date that can be formatted. */
    long expires(long now) {
        return ttl().map(text -> expires(parseUnsigned(text).orElseThrow(), now))
                .orElse(KeyNode.NEVER);
    }

    private static long expires(long seconds, long now) {
        long maximum = Math.max(0, (LATEST_MILLIS - now) / 1000);
        return Long.compareUnsigned(seconds, maximum) > 0 ? LATEST_MILLIS : now + seconds * 1000;
    }

    private Optional<EtcdError> badIndex(Parameter field) {
        return form.value(field)
                .filter(text -> parseUnsigned(text).isEmpty())
                .map(_ -> EtcdError.invalidIndex(field.word()));
    }

    private Optional<EtcdError> badFlag(Parameter field) {
        return form.value(field)
                .filter(text -> parseBoolean(text).isEmpty())
                .map(_ -> EtcdError.invalidField("invalid value for \"" + field.word() + "\""));
    }

    private Optional<EtcdError> badUnquotedFlag(Parameter field) {
        return form.value(field)
                .filter(text -> parseBoolean(text).isEmpty())
                .map(_ -> EtcdError.invalidField("invalid value for " + field.word()));
    }

    private Optional<EtcdError> badWait() {
        return is(Parameter.WAIT) && !method.equals("GET")
                ? Optional.of(EtcdError.invalidField("\"wait\" can only be used with GET requests"))
                : Optional.empty();
    }

    private Optional<EtcdError> badPrevValue() {
        return form.value(Parameter.PREV_VALUE).filter(Text::isEmpty).map(_ -> EtcdError.emptyPrevValue());
    }

    private Optional<EtcdError> badTtl() {
        return ttl().filter(text -> parseUnsigned(text).isEmpty()).map(_ -> EtcdError.invalidTtl());
    }

    private Optional<EtcdError> badRefresh() {
        if (!is(Parameter.REFRESH)) {
            return Optional.empty();
        }
        return form.value(Parameter.VALUE)
                .filter(value -> !value.isEmpty())
                .map(_ -> EtcdError.valueOnRefresh())
                .or(() -> ttl().isPresent() ? Optional.empty() : Optional.of(EtcdError.noTtlOnRefresh()));
    }

    /** An empty value counts as missing. */
    private Optional<Text> ttl() {
        return form.value(Parameter.TTL).filter(text -> !text.isEmpty());
    }

    /** An unsigned 64-bit number in decimal digits. */
    private static OptionalLong parseUnsigned(Text text) {
        long number = 0;
        for (int position = 0; position < text.length(); position++) {
            int digit = text.byteAt(position) - '0';
            if (digit < 0 || digit > 9 || Long.compareUnsigned(number, Long.divideUnsigned(-1 - digit, 10)) > 0) {
                return OptionalLong.empty();
            }
            number = number * 10 + digit;
        }
        return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(number);
    }

    private static Optional<Boolean> parseBoolean(Text text) {
        if (text.length() > 5) {
            return Optional.empty();
        }
        return switch (text.toString()) {
            case "1", "t", "T", "true", "TRUE", "True" -> Optional.of(true);
            case "0", "f", "F", "false", "FALSE", "False" -> Optional.of(false);
            default -> Optional.empty();
        };
    }
}
