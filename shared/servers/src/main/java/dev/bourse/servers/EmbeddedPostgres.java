package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server on loopback, with its data in a folder. Its user and its database are {@code bourse}. PostgreSQL
 * refuses to run as root. It then runs as the user nobody, which may read the folders of this user. Blocks. Safe for
 * all threads.
 */
public final class EmbeddedPostgres implements AutoCloseable {
    private static final String NAME = "bourse";
    private static final int NOBODY = 65_534;
    /** Root's folders are closed to others, so the server keeps the right to pass through them. */
    private static final List<String> AS_NOBODY = List.of(
            "--reuid=" + NOBODY,
            "--regid=" + NOBODY,
            "--clear-groups",
            "--inh-caps=+dac_override",
            "--ambient-caps=+dac_override");

    private final Path folder;
    private final int port;
    private final String password;
    private final Path postgres;
    private @Nullable ServerProcess server;

    private EmbeddedPostgres(Path folder, int port) {
        this.folder = folder.toAbsolutePath();
        this.port = port;
        this.password = ServerPassword.of(this.folder);
        this.postgres = ServerPrograms.postgres(this.folder.resolve("data"));
    }

    /**
     * A server that is not started yet. Its address is known already. PostgreSQL is installed now if it is missing.
     *
     * @param folder the data, the password and the log
     * @param port a free port
     * @throws StartFailure if there is no PostgreSQL, or none of the version that has created the database in the
     *     folder
     */
    public static EmbeddedPostgres at(Path folder, int port) {
        return new EmbeddedPostgres(folder, port);
    }

    /**
     * Starts the server, also after {@link #kill} or {@link #close}. It accepts connections some moments later. The
     * first start in a folder creates the database.
     *
     * @throws StartFailure with the server's message
     */
    public synchronized EmbeddedPostgres start() {
        close();
        try {
            ServerPassword.write(PrivateFiles.folder(folder), password);
            if (!Files.exists(folder.resolve("data/PG_VERSION"))) {
                create();
            }
        } catch (IOException failed) {
            throw new StartFailure("cannot create a database in " + folder + ": " + failed.getMessage(), failed);
        }
        launch();
        return this;
    }

    /** Starts the running server again whenever it dies, until {@link #kill} or {@link #close}. */
    public synchronized EmbeddedPostgres keepRunning() {
        new Restarts("PostgreSQL", this, this::launch).watch(Objects.requireNonNull(server));
        return this;
    }

    /** The address with user and password, for the setting {@code database.url}. */
    public String url() {
        return "postgresql://" + NAME + ":" + password + "@127.0.0.1:" + port + "/" + NAME;
    }

    /** Kills the server, as a crash does. */
    public synchronized void kill() {
        if (server != null) {
            server.kill();
        }
    }

    /** The number of the server's process. The server must be started. */
    public synchronized long pid() {
        return Objects.requireNonNull(server).pid();
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
        }
    }

    private ServerProcess launch() {
        List<String> command = new ArrayList<>(List.of(program("postgres"), "-D", data(folder)));
        List.of(
                        "port=" + port,
                        "listen_addresses=127.0.0.1",
                        "unix_socket_directories=",
                        "max_connections=100",
                        "shared_buffers=64MB",
                        "wal_buffers=8MB",
                        // Only some builds have a compiler for queries, and an unpacked one may not find it.
                        "jit=off",
                        "fsync=on",
                        "synchronous_commit=on")
                .forEach(option -> command.addAll(List.of("-c", option)));
        server = ServerProcess.start(user(), command, "", folder.resolve("postgres.log"));
        return server;
    }

    private void create() throws IOException {
        Path data = folder.resolve("data");
        PrivateFiles.folder(data);
        if (Installer.isRoot()) {
            Files.setAttribute(data, "unix:uid", NOBODY);
            Files.setAttribute(data, "unix:gid", NOBODY);
        }
        run(List.of(
                program("initdb"),
                "--pgdata=" + data(folder),
                "--username=" + NAME,
                "--auth=scram-sha-256",
                "--pwfile=" + folder.resolve("password"),
                "--encoding=UTF8",
                "--locale=C",
                "--no-instructions"));
        run(List.of(
                "sh",
                "-c",
                "echo 'CREATE DATABASE " + NAME + "' | \"$0\" --single -D \"$1\" postgres",
                program("postgres"),
                data(folder)));
    }

    private void run(List<String> command) throws IOException {
        Program.Result result = Program.run(ServerProcess.tiedToThisProcess(user(), command));
        if (result.code() != 0) {
            throw new IOException(result.text());
        }
    }

    private List<String> user() {
        List<String> options = new ArrayList<>(Installer.isRoot() ? AS_NOBODY : List.of());
        if (Installer.isRoot() && postgres.startsWith(System.getProperty("user.home"))) {
            // PostgreSQL checks its own files with access(2), which otherwise ignores that right.
            options.add("--securebits=+no_setuid_fixup");
        }
        return options;
    }

    private String program(String name) {
        return postgres.resolveSibling(name).toString();
    }

    private static String data(Path folder) {
        return folder.resolve("data").toString();
    }
}
