package io.ordeal.harness.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.definition.StoreOperation;
import io.ordeal.harness.definition.StoreOperation.Answer;
import io.ordeal.harness.generate.ListAppend;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.workload.DescribedWorkloads;
import io.ordeal.harness.workload.KeyedValue;
import io.ordeal.harness.workload.Workload;
import io.ordeal.histories.op.Plain;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client that is a program of any language. Once it is connected to its node, it prints a line. Then it reads operations as lines of JSON, such as {@code {"f":"write","key":"r1","value":5}}, and answers each
 * with a line: {@code {"ok":5}} with the result, {@code {"fail":"why"}} if the operation has certainly had no effect, and {@code {"info":"why"}} if that is not
 * known.
 */
public final class ProgramClient implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final BufferedWriter operations;
    private final BufferedReader answers;
    /** What the program has written to its error output last, which tells why it has ended. */
    private volatile String complaint = "it has written nothing to its error output";

    /**
     * Starts a program, and waits for its first line, which says that it is connected.
     *
     * @param folder in which it runs
     * @param command its first word is the name of the program
     * @throws IOException if it ends before that
     */
    public ProgramClient(Path folder, List<String> command) throws IOException {
        this.process = new ProcessBuilder(command).directory(folder.toFile()).start();
        this.operations = process.outputWriter(StandardCharsets.UTF_8);
        this.answers = process.inputReader(StandardCharsets.UTF_8);
        Thread.ofPlatform().daemon().start(this::listen);
        if (answers.readLine() == null) {
            throw ended();
        }
    }

    private IOException ended() {
        return new IOException("the client has ended: " + complaint);
    }

    private void listen() {
        try (BufferedReader errors = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = errors.readLine(); line != null; line = errors.readLine()) {
                complaint = line.isBlank() ? complaint : line.strip();
            }
        } catch (IOException e) {
            // The client was closed.
        }
    }

    /** @param findsNothing whether the operation completes with its own value, whatever the program says */
    private Result perform(Op op, boolean findsNothing) throws IOException {
        boolean hasKey = !op.f().equals(ListAppend.F);
        var keyed = hasKey ? KeyedValue.of(op.value()) : new KeyedValue("", op.value());
        var request = new LinkedHashMap<String, @Nullable Object>();
        request.put("f", op.f());
        if (hasKey) {
            request.put("key", keyed.key());
        }
        request.put("value", keyed.value());
        operations.write(JSON.writeValueAsString(request) + "\n");
        operations.flush();
        String line = answers.readLine();
        if (line == null) {
            throw ended();
        }
        JsonNode answer = JSON.readTree(line);
        if (answer.has("ok") && findsNothing) {
            return Result.ok(op.value());
        }
        if (answer.has("ok")) {
            Object result = Plain.of(JSON.convertValue(answer.get("ok"), Object.class));
            return Result.ok(hasKey ? keyed.with(result).pair() : result);
        }
        if (answer.has("fail")) {
            return Result.fail(op.value(), answer.get("fail").asText());
        }
        if (answer.has("info")) {
            return Result.info(op.value(), answer.get("info").asText());
        }
        throw new IOException("not an answer with ok, fail or info: " + line);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** The operations of any workload. */
    public record Calls(Workload workload) implements BlockingClients.Calls<ProgramClient> {

        private static final Set<String> READS = Set.of("read", "poll");

        @Override
        public Result perform(ProgramClient client, Op op) throws IOException {
            Optional<Answer> answer = DescribedWorkloads.find(workload, op).map(StoreOperation::answer);
            return client.perform(op, answer.equals(Optional.of(Answer.NONE)));
        }

        @Override
        public boolean reads(Op op) {
            return READS.contains(op.f());
        }

        @Override
        public boolean isRefusal(Exception thrown) {
            return false;
        }
    }
}
