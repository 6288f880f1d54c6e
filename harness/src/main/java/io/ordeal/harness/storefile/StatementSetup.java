package io.ordeal.harness.storefile;

import static java.util.stream.Collectors.joining;

import io.ordeal.harness.real.BlockingClients;
import io.ordeal.harness.storefile.StartWait.Setback;
import io.ordeal.nemesis.topology.NodeName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Executes SQL statements before a run, on the first node that accepts them: replicas follow. Another attempt continues with the
 * statement that has failed.
 */
final class StatementSetup {

    /** Statements whose effect ends with their connection. */
    private static final Pattern OF_SESSION = Pattern.compile("(?is)(SET|USE)\\s.*");

    /** The SQL states for a database, a schema, a table, another object or a row that exists already. */
    private static final Pattern EXISTS = Pattern.compile("42P04|42P06|42P07|42710|42S01|23505");

    /** The SQL states of a wrong user, password or database. A node that starts may still create them. */
    private static final Pattern NO_ACCESS = Pattern.compile("28...|3D000|42000");

    private static final Duration ACCESS = Duration.ofSeconds(30);
    private static final int QUOTED = 300;

    private final List<NodeName> nodes;
    private final BlockingClients.Opening<Connection> opening;
    private final List<String> statements;
    private final Duration limit;

    /** How many statements are done. */
    private volatile int done;

    /** Whether the next statement was sent before, and has got no answer. */
    private volatile boolean mayBeDone;

    /** @param limit of one attempt on one node */
    StatementSetup(
            List<NodeName> nodes,
            BlockingClients.Opening<Connection> opening,
            List<String> statements,
            Duration limit) {
        this.nodes = nodes;
        this.opening = opening;
        this.statements = statements;
        this.limit = limit;
    }

    /** Tries each node once. A statement that all nodes refuse is not tried again. */
    Optional<Setback> attempt() {
        var setbacks = new ArrayList<Setback>();
        for (NodeName node : nodes) {
            try (var connection = new KeptClient<>(() -> opening.open(node))) {
                connection.use(limit, this::execute);
                return Optional.empty();
            } catch (KeptClient.NotOpened e) {
                setbacks.add(notConnected(node, e));
            } catch (Exception e) {
                boolean isEarly = !(e instanceof SQLException error) || EarlyAnswers.isEarly(error);
                String statement = Replies.line(
                        statements.isEmpty() ? "" : statements.get(Math.min(done, statements.size() - 1)), 60);
                setbacks.add(Setback.of("%s answers `%s` with: %s".formatted(node, statement, message(e)), isEarly));
            }
        }
        String problem = setbacks.stream().map(Setback::problem).collect(joining("; "));
        List<Duration> patience =
                setbacks.stream().flatMap(each -> each.patience().stream()).toList();
        return Optional.of(
                patience.size() == nodes.size() && patience.stream().allMatch(Setback.DOUBT::equals)
                        ? Setback.forGood(problem)
                        : new Setback(problem, patience.stream().min(Duration::compareTo)));
    }

    /** Returns the setback of a connection that could not be opened. */
    static Setback notConnected(NodeName node, KeptClient.NotOpened failure) {
        String problem = "no client connects to %s: %s".formatted(node, message(failure));
        if (failure.getCause() instanceof ConnectedClients.IsolationRefused) {
            return Setback.of(problem, false);
        }
        return failure.getCause() instanceof SQLException error
                        && NO_ACCESS
                                .matcher(String.valueOf(error.getSQLState()))
                                .matches()
                ? Setback.after(ACCESS, problem)
                : Setback.of(problem, true);
    }

    private static String message(Exception error) {
        return Replies.line(String.valueOf(error.getMessage()), QUOTED).replaceFirst("\\.$", "");
    }

    private boolean execute(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String earlier : statements.subList(0, done)) {
                if (OF_SESSION.matcher(earlier).matches()) {
                    statement.execute(earlier);
                }
            }
            for (int next = done; next < statements.size(); next++) {
                executeOnce(statement, statements.get(next));
                mayBeDone = false;
                done = next + 1;
            }
        }
        return true;
    }

    private void executeOnce(Statement statement, String sql) throws SQLException {
        try {
            statement.execute(sql);
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (!mayBeDone || !EXISTS.matcher(state).matches()) {
                mayBeDone |= state.startsWith("08") || state.startsWith("57");
                throw e;
            }
        }
    }
}
