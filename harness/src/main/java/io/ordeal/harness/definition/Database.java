package io.ordeal.harness.definition;

import static java.util.stream.Collectors.joining;

import io.ordeal.harness.definition.YamlFields.YamlValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * SQL statements for operations, each of which is a transaction.
 *
 * @param url of JDBC
 * @param drivers paths of jars, relative to the file
 * @param isolation a constant of {@link Connection}
 * @param statements by the fields of operations, such as {@code read} and {@code queue.enqueue}, and those that prepare the database by {@code setup}
 *     and {@code queue.setup}
 */
public record Database(Template url, List<String> drivers, int isolation, SortedMap<String, List<Template>> statements)
        implements StoreAccess {

    /** Fields that only databases have. */
    static final List<String> ONLY = List.of("jdbc", "driver", "isolation", "setup");

    private static final String SETUP = "setup";

    /** What the file does not say is as usual for its database. */
    static Database parse(YamlFields fields, List<String> ofNode) {
        YamlValue url = fields.get("jdbc", "the address of the database");
        YamlValue drivers = fields.get(
                "driver",
                "the jar of the database's JDBC driver, beside this file, such as driver: postgresql-42.7.15.jar");
        var statements = new TreeMap<String, List<Template>>();
        add(fields, statements);
        usual(url.text()).ifPresent(usual -> add(usual, statements));
        return new Database(
                Template.parse(url, ofNode),
                drivers.texts(),
                fields.find("isolation").map(Database::isolation).orElse(Connection.TRANSACTION_SERIALIZABLE),
                statements);
    }

    private static int isolation(YamlValue value) {
        return switch (value.text().replace('-', ' ').toLowerCase(Locale.ROOT)) {
            case "read uncommitted" -> Connection.TRANSACTION_READ_UNCOMMITTED;
            case "read committed" -> Connection.TRANSACTION_READ_COMMITTED;
            case "repeatable read" -> Connection.TRANSACTION_REPEATABLE_READ;
            case "serializable" -> Connection.TRANSACTION_SERIALIZABLE;
            default ->
                throw value.isNot(
                        "an isolation level; write read-uncommitted, read-committed, repeatable-read or serializable");
        };
    }

    /** Returns the statements that a database has if the file does not say otherwise. */
    private static Optional<YamlFields> usual(String url) {
        String file = url.startsWith("jdbc:postgresql:")
                ? "postgresql.yaml"
                : url.startsWith("jdbc:mysql:") || url.startsWith("jdbc:mariadb:") ? "mysql.yaml" : "";
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream text = Objects.requireNonNull(Database.class.getResourceAsStream(file), file)) {
            return Optional.of(YamlFields.parse(new String(text.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param all the fields of a file; what {@code statements} has already stays */
    private static void add(YamlFields all, SortedMap<String, List<Template>> statements) {
        for (StoreOperation operation : StoreOperation.ALL) {
            StoreOperation.section(all, operation.data(), SETUP).ifPresent(section -> {
                section.find(SETUP)
                        .ifPresent(field -> statements.putIfAbsent(
                                setup(operation.data()), templates(field, List.of(), List.of())));
                section.find(operation.name())
                        .ifPresent(field -> statements.putIfAbsent(
                                operation.field(), templates(field, operation.arguments(), operation.placeholders())));
            });
        }
    }

    private static List<Template> templates(YamlValue field, List<String> required, List<String> names) {
        List<Template> templates = field.elements().stream()
                .map(statement -> Template.parse(statement, names))
                .toList();
        new Template(templates.stream().map(Template::text).collect(joining("; "))).requireAll(field, required);
        return templates;
    }

    private static String setup(String data) {
        return data.equals(StoreOperation.KEYS) ? SETUP : data + "." + SETUP;
    }

    /** Returns the statements of an operation. */
    public List<Template> of(StoreOperation operation) {
        return Objects.requireNonNull(statements.get(operation.field()), operation.field());
    }

    /** Returns the statements that prepare the database for a kind of data. */
    public List<Template> setup(StoreOperation operation) {
        return statements.getOrDefault(setup(operation.data()), List.of());
    }

    @Override
    public Optional<String> lack(StoreOperation operation) {
        return Optional.of(
                        "add an SQL statement with $" + String.join(", $", operation.arguments()) + operation.place())
                .filter(_ -> !statements.containsKey(operation.field()));
    }
}
