package dev.bourse.database;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.file.PrivateFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * The rows of a schema at one moment, in a folder. Each table is a file in the text format of {@code COPY}, compressed
 * with gzip, and the file {@code schema} lists them. The definitions are not in it, because the migrations make them
 * again.
 *
 * <p>Unlike {@code pg_dump}, this needs no program of the server's version, and a table that has not changed gives the
 * same file again. The group's own role is enough to write and to load it. Methods block.
 */
public final class SchemaDump {
    private static final String LIST = "schema";
    private static final String KIND = "bourse-schema";
    private static final int BUFFER = 1 << 16;

    private static final String TABLES = """
        SELECT quote_ident(c.relname),
          (SELECT string_agg(quote_ident(attname), ',' ORDER BY attnum) FROM pg_attribute
            WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''),
          coalesce(
            (SELECT 'PARTITION OF ' || inhparent::regclass || ' ' || pg_get_expr(c.relpartbound, c.oid)
              FROM pg_inherits WHERE inhrelid = c.oid),
            (SELECT '(' || string_agg(quote_ident(attname) || ' ' || format_type(atttypid, atttypmod), ', '
              ORDER BY attnum) || ')' FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped))
        FROM pg_class c WHERE relnamespace = to_regnamespace(current_schema()) AND relkind = 'r'
          AND relname NOT IN ('%s', '%s') ORDER BY relname\
        """.formatted(Migrations.TABLE, Migrations.TABLE_OF_0_2_0);
    private static final String SEQUENCES = """
        SELECT quote_ident(sequencename), last_value FROM pg_sequences
        WHERE schemaname = current_schema() AND last_value IS NOT NULL ORDER BY 1\
        """;
    private static final String FOREIGN_KEYS = """
        SELECT conrelid::regclass, quote_ident(conname), pg_get_constraintdef(oid) FROM pg_constraint
        WHERE connamespace = to_regnamespace(current_schema()) AND contype = 'f' AND conparentid = 0\
        """;

    private final Path folder;
    private final CheckedText list;

    /**
     * A table.
     *
     * @param columns their names, with commas between them
     * @param definition creates the table if no migration does, as for the partition of a day
     */
    private record Table(String name, long rows, String columns, String definition) {
        static Table parse(String line) {
            String[] parts = line.split("\t", -1);
            return new Table(parts[0], Long.parseLong(parts[1]), parts[2], parts[3]);
        }

        Path file(Path folder) {
            return folder.resolve(URLEncoder.encode(name, StandardCharsets.UTF_8) + ".tsv.gz");
        }
    }

    private SchemaDump(Path folder, CheckedText list) {
        this.folder = folder;
        this.list = list;
    }

    /** Returns whether a database has a table in a schema. */
    public static boolean hasTables(Connection connection, String schema) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT FROM pg_tables WHERE schemaname = ?")) {
            query.setString(1, schema);
            try (ResultSet tables = query.executeQuery()) {
                return tables.next();
            }
        }
    }

    /** Writes a schema that has tables into a new folder. Others can go on changing its rows. */
    public static SchemaDump write(DatabaseOptions server, String schema, Path folder)
            throws IOException, SQLException {
        PrivateFiles.folder(folder);
        try (Connection connection = begin(server, schema)) {
            execute(connection, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
            List<List<String>> tables = query(connection, TABLES);
            for (List<String> table : tables) {
                execute(connection, "LOCK TABLE ONLY " + table.getFirst() + " IN ACCESS SHARE MODE");
            }
            Migrations.Level level = new Migrations(server, schema).level(connection);
            List<String> lines = new ArrayList<>(
                    List.of("name " + schema, "version " + level.migration(), "build " + level.build()));
            for (List<String> table : tables) {
                long rows = copyOut(connection, new Table(table.get(0), 0, table.get(1), table.get(2)), folder);
                lines.add("table " + String.join("\t", table.get(0), String.valueOf(rows), table.get(1), table.get(2)));
            }
            query(connection, SEQUENCES).forEach(sequence -> lines.add("sequence " + String.join("\t", sequence)));
            PrivateFiles.replace(folder.resolve(LIST), CheckedText.of(KIND, lines));
        }
        return read(folder);
    }

    private static long copyOut(Connection connection, Table table, Path folder) throws IOException, SQLException {
        try (FileChannel file =
                        PrivateFiles.open(table.file(folder), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                OutputStream out = new BufferedOutputStream(
                        new GZIPOutputStream(Channels.newOutputStream(file), BUFFER), BUFFER)) {
            return copies(connection).copyOut("COPY " + table.name() + " (" + table.columns() + ") TO STDOUT", out);
        }
    }

    /** Opens a dump. */
    public static SchemaDump read(Path folder) throws IOException {
        return new SchemaDump(folder, CheckedText.read(folder.resolve(LIST), KIND));
    }

    /** Returns the number of rows in all tables. */
    public long rows() {
        return tables().stream().mapToLong(Table::rows).sum();
    }

    /** Reads all rows, and fails with the name of a file that lacks a row or a column. */
    public void check() throws IOException {
        for (Table table : tables()) {
            long columns = table.columns().split(",", -1).length;
            long lines = 0;
            long tabs = 0;
            byte[] block = new byte[BUFFER];
            try (InputStream in = open(table)) {
                for (int length = in.read(block); length >= 0; length = in.read(block)) {
                    for (int i = 0; i < length; i++) {
                        lines += block[i] == '\n' ? 1 : 0;
                        tabs += block[i] == '\t' ? 1 : 0;
                    }
                }
            } catch (ZipException | EOFException damaged) {
                throw new IOException(table.file(folder) + " is damaged: " + damaged.getMessage(), damaged);
            }
            if (lines != table.rows() || tabs != lines * (columns - 1)) {
                throw new IOException(
                        table.file(folder) + " must have " + table.rows() + " rows of " + columns + " columns");
            }
        }
    }

    /** Returns a value of a table's first row as {@code COPY} writes it, if there is such a table, row and column. */
    public Optional<String> value(String name, String column) throws IOException {

        for (Table table : tables()) {
            int at = List.of(table.columns().split(",", -1)).indexOf(column);
            if (table.name().replace("\"", "").equals(name) && at >= 0) {
                try (BufferedReader in =
                        new BufferedReader(new InputStreamReader(open(table), StandardCharsets.UTF_8))) {
                    return in.lines().findFirst().map(row -> row.split("\t", -1)[at]);
                } catch (UncheckedIOException damaged) {
                    throw damaged.getCause();
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether a newer release had added to the tables, so that this build cannot load them. */
    public boolean needsNewerRelease() throws IOException {
        return level().build() > DataVersion.NEWEST;
    }

    private Migrations.Level level() throws IOException {
        if (list.all("build").isEmpty()) {
            // Release 0.2.0 wrote this dump.
            DataVersion.require(folder.toString(), DataVersion.FIRST);
        }
        return new Migrations.Level(MigrationVersion.fromVersion(list.text("version")), (int) list.number("build"));
    }

    /**
     * Creates the tables as they were, in a schema that has none, and loads all rows in one transaction. The group
     * applies newer migrations at its next start.
     */
    public void load(DatabaseOptions server) throws IOException, SQLException {
        String schema = list.text("name");
        Migrations.Level level = level();
        try {
            new Migrations(server, schema).apply(Migrations.Level.EMPTY, level);
        } catch (FlywayException refused) {
            throw new IOException(
                    "cannot create version " + level.migration() + " of the schema " + schema + " in "
                            + server.address() + ": " + Database.reason(refused),
                    refused);
        }
        try (Connection connection = begin(server, schema)) {
            // Triggers would renumber the rows, and keys would dictate the order of the tables.
            List<List<String>> keys = query(connection, FOREIGN_KEYS);
            for (List<String> key : keys) {
                execute(connection, "ALTER TABLE " + key.get(0) + " DROP CONSTRAINT " + key.get(1));
            }
            for (Table table : tables()) {
                copyIn(connection, table);
            }
            for (List<String> key : keys) {
                execute(connection, "ALTER TABLE " + key.get(0) + " ADD CONSTRAINT " + key.get(1) + " " + key.get(2));
            }
            for (String line : list.all("sequence")) {
                String[] sequence = line.split("\t", -1);
                execute(connection, "SELECT setval('" + sequence[0] + "', " + Long.parseLong(sequence[1]) + ")");
            }
            connection.commit();
        }
    }

    private void copyIn(Connection connection, Table table) throws IOException, SQLException {
        execute(connection, "CREATE TABLE IF NOT EXISTS " + table.name() + " " + table.definition());
        execute(connection, "ALTER TABLE " + table.name() + " DISABLE TRIGGER USER");
        // A migration can have added rows.
        execute(connection, "DELETE FROM ONLY " + table.name());
        try (InputStream in = open(table)) {
            copies(connection).copyIn("COPY " + table.name() + " (" + table.columns() + ") FROM STDIN", in);
        }
        execute(connection, "ALTER TABLE " + table.name() + " ENABLE TRIGGER USER");
        execute(connection, "ANALYZE " + table.name());
    }

    private List<Table> tables() {
        return list.all("table").stream().map(Table::parse).toList();
    }

    private InputStream open(Table table) throws IOException {
        return new GZIPInputStream(new BufferedInputStream(Files.newInputStream(table.file(folder)), BUFFER), BUFFER);
    }

    private static Connection begin(DatabaseOptions server, String schema) throws SQLException {
        Connection connection = server.connect();
        try {
            connection.setSchema(schema);
            execute(connection, "SET TimeZone = 'UTC'; SET statement_timeout = 0");
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException failed) {
            connection.close();
            throw failed;
        }
    }

    private static CopyManager copies(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<List<String>> query(Connection connection, String sql) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row);
            }
        }
        return rows;
    }
}
