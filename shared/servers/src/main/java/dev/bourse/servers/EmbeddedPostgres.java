package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server on loopback, with its data in a folder. Its database and its administrator are {@code bourse},
 * and gateway, reporting and web each have a role that can use its own schema only. If root starts the server, it runs
 * as the user nobody. Blocks. Safe for all threads.
 */
public final class EmbeddedPostgres implements AutoCloseable {
    /** The settings that can name a server: one for all groups, and one for each group that has a role. */
    public static final List<String> KEYS =
            List.of("database.url", "gateway.database-url", "reporting.database-url", "web.database-url");

    /** The groups that have a role, and a schema of their name. */
    public static final List<String> GROUPS = List.of("gateway", "reporting", "web");

    private static final String NAME = "bourse";
    private static final String ROLES = "roles.sql";
    private static final String LOCK = "postmaster.pid";
    private static final Duration LONGEST_STOP = Duration.ofMinutes(1);
    private static final ServerUser USER = ServerUser.POSTGRES;

    private final Path folder;
    private final Path data;
    private final int port;
    private final String password;
    private final Path postgres;
    private @Nullable ServerProcess server;

    private EmbeddedPostgres(Path folder, int port) {
        this.folder = folder.toAbsolutePath();
        this.data = this.folder.resolve("data");
        this.port = port;
        this.password = ServerPassword.of(this.folder);
        this.postgres = ServerPrograms.postgres(data);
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

    /** Whether a folder has the data of a server. */
    public static boolean exists(Path folder) {
        return Files.exists(folder.resolve("data").resolve("PG_VERSION"));
    }

    /** The server that another process runs in a folder. Use the result only to get its addresses. */
    public static Optional<EmbeddedPostgres> running(Path folder) {
        try (Socket socket = new Socket()) {
            // PostgreSQL notes its process in the first line, and its port in the fourth.
            List<String> lines = Files.readAllLines(folder.resolve("data").resolve(LOCK));
            int port = Integer.parseInt(lines.get(3).strip());
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return ProcessHandle.of(Long.parseLong(lines.getFirst().strip()))
                    .filter(process -> worksOn(process, folder.resolve("data"), /* ifHidden= */ true))
                    .map(alive -> at(folder, port));
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    /**
     * Starts the server, also after {@link #kill}, {@link #close} or a power cut. Returns when it accepts connections.
     * The first start in a folder creates the database.
     *
     * @throws StartFailure with the server's message
     */
    public synchronized EmbeddedPostgres start() {
        close();
        try {
            ServerPassword.write(PrivateFiles.folder(folder), password);
            if (!exists(folder)) {
                create();
            }
            createRoles();
        } catch (IOException failed) {
            throw new StartFailure("cannot create a database in " + folder + ": " + failed.getMessage(), failed);
        }
        ServerProcess launched = launch();
        if (!launched.reaches(() -> isReady(launched.pid()))) {
            String said = launched.lastWords();
            throw new StartFailure("PostgreSQL cannot start in " + data + ":" + said + "\n"
                    + (said.contains(LOCK)
                            ? "Stop the server that uses this directory. If there is none, delete " + data.resolve(LOCK)
                            : "Fix the cause and restart. If its files are damaged, move " + folder
                                    + " away and run './bourse restore BACKUPS --only=database'"));
        }
        return this;
    }

    /** As {@code pg_ctl} does, this reads the process from the first line and its status from the eighth. */
    private boolean isReady(long pid) {
        try {
            List<String> lines = Files.readAllLines(data.resolve(LOCK));
            // The server rewrites the file in place, so a read can find the rest of another line there.
            return lines.size() > 7
                    && lines.getFirst().equals(Long.toString(pid))
                    && lines.get(7).matches("(ready|standby) *");
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Starts the running server again whenever it dies, until {@link #kill} or {@link #close}. */
    public synchronized EmbeddedPostgres keepRunning() {
        new Restarts("PostgreSQL", this, this::launch).watch(Objects.requireNonNull(server));
        return this;
    }

    /** The address with the login of the administrator, who is a superuser. No group needs it. */
    public String url() {
        return url(NAME, password);
    }

    /** The address with the login of gateway, reporting or web, for its setting {@code GROUP.database-url}. */
    public String url(String group) {
        return url(role(group), ServerPassword.ofUser(password, group));
    }

    /** The settings that give each group its own login. */
    public Map<String, String> settings() {
        return GROUPS.stream().collect(Collectors.toMap(group -> group + ".database-url", this::url));
    }

    private String url(String user, String secret) {
        return "postgresql://" + user + ":" + secret + "@127.0.0.1:" + port + "/" + NAME;
    }

    private static String role(String group) {
        return NAME + "_" + group;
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

    /**
     * Removes what a server leaves behind if it is killed or loses power. No new server starts while its children hold
     * the shared memory, or while its lock file is empty or names a process id that is in use again. If a server may
     * still be running, nothing is removed, and PostgreSQL refuses to start a second one.
     */
    private void clearRemains() throws IOException {
        List<String> lines;
        try {
            lines = Files.readAllLines(data.resolve(LOCK), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException stoppedCleanly) {
            return;
        }
        // The id is negative in single-user mode.
        Matcher id = Pattern.compile("-?(\\d{1,10})").matcher(lines.isEmpty() ? "" : lines.getFirst());
        Optional<ProcessHandle> owner = id.matches()
                ? ProcessHandle.of(Long.parseLong(id.group(1)))
                        .filter(process -> worksOn(process, data, /* ifHidden= */ true))
                : workers().findAny();
        if (owner.isEmpty()) {
            List<ProcessHandle> orphans = workers().toList();
            orphans.forEach(ProcessHandle::destroyForcibly);
            orphans.forEach(orphan -> ServerProcess.staysAlive(orphan.pid()));
            Files.deleteIfExists(data.resolve(LOCK));
        } else if (lines.contains("stopping")) {
            // The server of a killed Bourse is still writing its data.
            ServerProcess.staysAlive(owner.get().pid(), LONGEST_STOP);
        }
    }

    private Stream<ProcessHandle> workers() {
        return ProcessHandle.allProcesses().filter(process -> worksOn(process, data, /* ifHidden= */ false));
    }

    /**
     * Whether a process is one of PostgreSQL, with the data as its working directory.
     *
     * @param ifHidden the answer for a process of PostgreSQL whose directory is unknown. Only Linux shows it
     */
    private static boolean worksOn(ProcessHandle process, Path data, boolean ifHidden) {
        try {
            return process.info().command().orElse("").matches("(.*/)?postgres\\b[^/]*")
                    && Files.isSameFile(Path.of("/proc/" + process.pid() + "/cwd"), data);
        } catch (IOException hidden) {
            return ifHidden;
        }
    }

    private ServerProcess launch() {
        try {
            clearRemains();
        } catch (IOException failed) {
            throw new StartFailure("cannot use " + data + " for PostgreSQL: " + failed.getMessage(), failed);
        }
        List<String> command = new ArrayList<>(List.of(program("postgres"), "-D", ServerUser.pathOf(data)));
        List.of(
                        "port=" + port,
                        "listen_addresses=127.0.0.1",
                        "unix_socket_directories=",
                        "max_connections=100",
                        "shared_buffers=64MB",
                        "wal_buffers=8MB",
                        // Only some builds include the JIT compiler, and an unpacked build may not find it.
                        "jit=off",
                        "fsync=on",
                        "synchronous_commit=on")
                .forEach(option -> command.addAll(List.of("-c", option)));
        server = ServerProcess.start("PostgreSQL", USER.command(data, command), "", folder.resolve("postgres.log"));
        return server;
    }

    /** The data gets its name when it is complete, because PostgreSQL cannot use what an interrupted initdb leaves. */
    private void create() throws IOException {
        Files.deleteIfExists(folder.resolve(ROLES));
        Path part = folder.resolve("data.part");
        Folders.delete(part);
        run(
                USER.folder(part),
                "",
                program("initdb"),
                "--pgdata=" + ServerUser.pathOf(part),
                "--username=" + NAME,
                "--auth-local=reject",
                "--auth-host=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C",
                "--no-instructions");
        AtomicFiles.renameDurably(part, data);
    }

    /**
     * A copy of the script records that it has run, so it runs again after an interrupted start or if it has changed.
     */
    private void createRoles() throws IOException {
        String script = ServerPassword.users(ROLES);
        Path done = folder.resolve(ROLES);
        if (Files.exists(done) && Files.readString(done).equals(script)) {
            return;
        }
        clearRemains();
        // This fails if the database is there. If it fails for another reason, so does the next step.
        runAlone("postgres", "CREATE DATABASE " + NAME + ";\n", false);
        StringBuilder statements = new StringBuilder(script).append(passwordOf(NAME, password));
        GROUPS.forEach(group -> statements.append(passwordOf(role(group), ServerPassword.ofUser(password, group))));
        runAlone(NAME, statements.toString(), true);
        PrivateFiles.replace(done, script);
    }

    private static String passwordOf(String role, String secret) {
        return "ALTER ROLE " + role + " PASSWORD '" + secret.replace("'", "''") + "';\n";
    }

    /** Runs statements in single-user mode. PostgreSQL's messages do not quote them, because they contain passwords. */
    private void runAlone(String database, String statements, boolean strict) throws IOException {
        run(
                data,
                statements,
                program("postgres"),
                "--single",
                "-j",
                "-D",
                ServerUser.pathOf(data),
                "--exit_on_error=" + strict,
                "--log_min_error_statement=panic",
                database);
    }

    private static void run(Path in, String input, String... command) throws IOException {
        Program.Result result = Program.run(USER.command(in, List.of(command)), input);
        if (result.code() != 0) {
            throw new IOException(result.text());
        }
    }

    private String program(String name) {
        return postgres.resolveSibling(name).toString();
    }
}
