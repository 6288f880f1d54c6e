package systems.vertx;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import systems.sets.SetClient;

/** A Vert.x server whose worker threads keep the sets in an embedded H2. */
public final class VertxServer {

    private final Connection database;

    private VertxServer(String path) throws SQLException {
        database = DriverManager.getConnection("jdbc:h2:" + path);
        execute("create table if not exists elements (name varchar, element varchar)");
        sync();
    }

    public static void main(String[] arguments) throws SQLException {
        var server = new VertxServer(arguments[0]);
        Vertx vertx = Vertx.vertx();
        vertx.createHttpServer()
                .requestHandler(request -> vertx.executeBlocking(() -> server.answer(request))
                        .onSuccess(text -> request.response().end(text))
                        .onFailure(e -> request.response().setStatusCode(503).end(e.toString())))
                .listen(SetClient.PORT)
                .await();
    }

    private synchronized String answer(HttpServerRequest request) throws SQLException {
        String[] path = request.path().split("/");
        if (request.method().equals(HttpMethod.POST)) {
            add(path[1], path[2]);
            return "";
        }
        return read(path[1]);
    }

    private void add(String set, String element) throws SQLException {
        try (PreparedStatement insert = database.prepareStatement("insert into elements values (?, ?)")) {
            insert.setString(1, set);
            insert.setString(2, element);
            insert.execute();
        }
        sync();
    }

    private String read(String set) throws SQLException {
        try (PreparedStatement select = database.prepareStatement("select element from elements where name = ?")) {
            select.setString(1, set);
            var elements = new StringJoiner(",");
            for (ResultSet rows = select.executeQuery(); rows.next(); ) {
                elements.add(rows.getString(1));
            }
            return elements.toString();
        }
    }

    /** H2 does not sync when it commits. */
    private void sync() throws SQLException {
        execute("checkpoint sync");
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute(sql);
        }
    }
}
