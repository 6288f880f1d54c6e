package io.ordeal.harness.workload;

import io.ordeal.harness.client.HttpCalls;
import io.ordeal.harness.client.HttpCalls.Send;
import io.ordeal.harness.client.HttpCalls.Step;
import io.ordeal.harness.client.HttpClient;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.definition.AnswerPattern;
import io.ordeal.harness.definition.OperationRequest;
import io.ordeal.harness.definition.Requests;
import io.ordeal.harness.definition.StoreOperation;
import io.ordeal.harness.definition.StoreOperation.Answer;
import io.ordeal.harness.generate.Op;
import io.ordeal.histories.op.Outcome;
import io.ordeal.nemesis.cluster.Wire.Reply;
import io.ordeal.nemesis.cluster.Wire.Reply.Answered;
import io.ordeal.nemesis.cluster.Wire.Reply.Lost;
import io.ordeal.nemesis.cluster.Wire.Reply.Refused;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Performs operations by the requests that a user has described. An answer to a change that is neither a success nor a definite refusal leaves its
 * outcome unknown.
 */
public record TemplateCalls(Requests store, Workload workload) implements HttpCalls {

    @Override
    public Send begin(Op op) {
        StoreOperation operation = DescribedWorkloads.operation(workload, op);
        OperationRequest request = store.of(operation);
        var keyed = KeyedValue.of(op.value());
        SortedMap<String, Object> values = operation.values(op.process(), keyed.key(), keyed.value());
        var exchange = new Exchange(store, operation, request, keyed);
        return new Send(request.call(values), reply -> exchange.next(reply, values));
    }

    /** A request and the operation that it performs. */
    private record Exchange(Requests store, StoreOperation operation, OperationRequest request, KeyedValue keyed) {

        Step next(Reply reply, SortedMap<String, Object> values) {
            Result result = result(reply);
            boolean isTaken = operation.answer() == Answer.TAKEN
                    && result.outcome() == Outcome.OK
                    && KeyedValue.of(result.value()).value() != null;
            return isTaken
                            && reply instanceof Answered answer
                            && store.acknowledge().isPresent()
                    ? acknowledge(store.acknowledge().get(), result, answer, values)
                    : result;
        }

        /** Tells the store that an element has arrived. If that fails, it may give the element to others as well. */
        private static Send acknowledge(
                OperationRequest request, Result taken, Answered answer, SortedMap<String, Object> values) {
            values.put("value", String.valueOf(KeyedValue.of(taken.value()).value()));
            values.putAll(request.repeated(answer.body()));
            return new Send(
                    request.call(values),
                    reply -> reply instanceof Answered end && AnswerPattern.any(request.ok(), end)
                            ? taken
                            : Result.info(taken.value(), "the acknowledgement has failed: " + reply));
        }

        private Result result(Reply reply) {
            return switch (reply) {
                case Answered answer
                when AnswerPattern.any(store.notLeader(), answer) || AnswerPattern.any(request.refused(), answer) ->
                    keyed.fail(HttpClient.excerpt(answer));
                case Answered answer
                when mayBeCut(answer) && (operation.answer() != Answer.NONE || request.readsBodies()) ->
                    unclear("an empty answer without Content-Length, which may be the beginning of one");
                case Answered answer
                when operation.answer().mayBeAbsent() && AnswerPattern.any(request.absent(), answer) ->
                    completed(List.of(), answer);
                case Answered answer
                when AnswerPattern.any(request.ok(), answer) ->
                    operation.answer() == Answer.NONE
                            ? keyed.ok()
                            : request.rows(operation, answer.body())
                                    .map(rows -> completed(rows, answer))
                                    .orElseGet(() -> unclear("there is no value in " + HttpClient.excerpt(answer)));
                case Answered answer -> unclear(HttpClient.excerpt(answer));
                case Refused(String why) -> keyed.fail(why);
                case Lost(String why) -> unclear(why);
            };
        }

        /** A read changes nothing, nor does an element leave its queue before a client has acknowledged it. Without a value, these have failed. */
        private Result unclear(String why) {
            boolean isUnacknowledged =
                    operation.answer() == Answer.TAKEN && store.acknowledge().isPresent();
            return operation.reads() || isUnacknowledged ? keyed.fail(why) : keyed.info(why);
        }

        /** A node that is killed between the headers and the body of an answer leaves the headers alone. */
        private static boolean mayBeCut(Answered answer) {
            return answer.status() == 200
                    && answer.body().isEmpty()
                    && !answer.headers().containsKey("content-length")
                    && !answer.headers().containsKey("transfer-encoding");
        }

        private Result completed(List<List<@Nullable Object>> rows, Answered answer) {
            return operation
                    .found(keyed.key(), rows)
                    .map(found -> keyed.ok(found.value()))
                    .orElseGet(() -> unclear("there is no value in " + HttpClient.excerpt(answer)));
        }
    }
}
