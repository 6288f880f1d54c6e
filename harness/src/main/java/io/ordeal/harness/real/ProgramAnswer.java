package io.ordeal.harness.real;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ordeal.harness.client.CertainFailures;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.client.StoredValue;
import io.ordeal.harness.definition.StoreOperation;
import io.ordeal.harness.definition.StoreOperation.Answer;
import io.ordeal.harness.generate.ListAppend;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.workload.KeyedValue;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Plain;
import io.ordeal.histories.op.TransactionStep;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A line with which a client program answers an operation.
 *
 * @param operation empty if it is none that a file could describe; its result is then taken as it is
 */
record ProgramAnswer(Op op, Optional<StoreOperation> operation, String line) {

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    /** A line that does not say clearly how an operation has ended. */
    static final class Unclear extends IOException {

        private static final long serialVersionUID = 1;

        Unclear(String why) {
            super(why);
        }
    }

    /** Returns how the operation has ended. */
    Result result() throws Unclear {
        JsonNode answer = json();
        Outcome outcome = CertainFailures.ofProgram(answer)
                .orElseThrow(() -> Stream.of("ok", "fail", "info").anyMatch(answer::has)
                        ? neitherSuccessNorFailure()
                        : noAnswer());
        return switch (outcome) {
            case OK -> Result.ok(completed(Plain.of(JSON.convertValue(answer.get("ok"), Object.class))));
            case FAIL -> Result.fail(op.value(), reason(answer.path("fail")));
            case INFO -> Result.info(op.value(), reason(answer.path("info")));
        };
    }

    private JsonNode json() throws Unclear {
        try {
            return JSON.readTree(line);
        } catch (JacksonException e) {
            throw noAnswer();
        }
    }

    private static String reason(JsonNode field) {
        return field.isContainerNode() ? field.toString() : field.asText();
    }

    private Unclear noAnswer() {
        return new Unclear("not an answer with ok, fail or info: " + line);
    }

    private Unclear neitherSuccessNorFailure() {
        return new Unclear(
                "%s is neither a success nor a failure of %s; answer {\"ok\":RESULT}, {\"fail\":\"why\"} or {\"info\":\"why\"}"
                        .formatted(line, op.f()));
    }

    /** Returns the value with which the operation completes. */
    private @Nullable Object completed(@Nullable Object result) throws Unclear {
        if (op.f().equals(ListAppend.F)) {
            int steps = TransactionStep.allOf(op.value()).size();
            return found(numbers(result), result instanceof List<?> list && list.size() == steps);
        }
        var keyed = KeyedValue.of(op.value());
        if (operation.isEmpty()) {
            return keyed.with(result).pair();
        }
        if (operation.get().answer() != Answer.NONE) {
            return keyed.with(found(operation.get().answer(), numbers(result))).pair();
        }
        // Many stores answer 0 if a condition does not hold.
        boolean mayBeRefusal = "false".equals(result) || Long.valueOf(0).equals(numbers(result));
        if (mayBeRefusal && !operation.get().refusal().isEmpty()) {
            throw neitherSuccessNorFailure();
        }
        return op.value();
    }

    /** Reads a result as those of HTTP and JDBC are read: nothing is an empty list, or a counter at 0. */
    private @Nullable Object found(Answer kind, @Nullable Object result) throws Unclear {
        Object value = "".equals(result) ? null : result;
        return switch (kind) {
            case TOKEN -> value instanceof Boolean ? null : value;
            case NUMBER -> found(value == null ? 0L : value, !(value instanceof Boolean));
            case NEW -> found(value, value != null && !(value instanceof Boolean));
            case ELEMENTS, ENTRIES -> found(value == null ? List.of() : value, value == null || value instanceof List);
            case VALUE, TAKEN, BALANCES, LISTS, NONE -> found(value, !(value instanceof Boolean));
        };
    }

    private @Nullable Object found(@Nullable Object value, boolean fits) throws Unclear {
        if (!fits) {
            throw new Unclear("%s does not have the result of %s in its field ok".formatted(line, op.f()));
        }
        return value;
    }

    /** Tests write only whole numbers, which stores may return as text. */
    private static @Nullable Object numbers(@Nullable Object value) {
        return switch (value) {
            case String text -> StoredValue.parse(text);
            case List<?> list -> list.stream().map(ProgramAnswer::numbers).toList();
            case Map<?, ?> map -> {
                var converted = new LinkedHashMap<@Nullable Object, @Nullable Object>();
                map.forEach((key, each) -> converted.put(key, numbers(each)));
                yield converted;
            }
            case null, default -> value;
        };
    }
}
