package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server of Redis or Valkey on loopback, with its data in a folder. It appends each change to a file, which is forced
 * to the disk before the server answers. Blocks. Safe for all threads.
 */
public final class EmbeddedRedis implements AutoCloseable {
    /** The user of the groups that only read the configuration. */
    static final String READER = "reader";

    /** The groups with their own Redis user, because they need more rights than the common reader has. */
    private static final List<String> OWN_USERS = List.of("state", "classification", "gateway", "backup");

    private static final String APPEND_ONLY = "appendonlydir";
    private static final Pattern USER = Pattern.compile("(?m)^(user (\\w+) on >)PASSWORD");

    private final Path folder;
    private final int port;
    private final String password;
    private final List<String> options;
    private @Nullable ServerProcess server;

    private EmbeddedRedis(Path folder, int port, List<String> options) {
        this.folder = folder.toAbsolutePath();
        this.port = port;
        this.password = ServerPassword.of(this.folder);
        this.options = List.copyOf(options);
    }

    /**
     * A server that is not started yet. Its address is known already.
     *
     * @param folder the data, the password and the log
     * @param port a free port
     * @param options further lines of the server's configuration
     */
    public static EmbeddedRedis at(Path folder, int port, String... options) {
        return new EmbeddedRedis(folder, port, List.of(options));
    }

    /** The address of the server that runs in this folder, also if another process has started it. */
    public static Optional<String> running(Path folder) {
        return RunningRedis.in(folder.toAbsolutePath()).map(RunningRedis::url);
    }

    /**
     * Starts the server, also after {@link #kill}, {@link #close} or a power cut. Returns when it has loaded its data.
     *
     * @throws StartFailure with the server's message, or if another process uses the folder
     */
    public synchronized EmbeddedRedis start() {
        close();
        RunningRedis.in(folder).filter(RunningRedis::staysAlive).ifPresent(other -> {
            throw new StartFailure(
                    "another Bourse process is using " + folder + ", stop it or start this one in another directory");
        });
        ServerProcess launched = launch();
        if (!launched.reaches(new RunningRedis(url(), launched.pid())::hasLoaded)) {
            String said = launched.lastWords();
            Path files = folder.resolve("data").resolve(APPEND_ONLY);
            throw new StartFailure("Redis cannot start in " + folder + ":" + said + "\n"
                    + (said.contains("check-aof")
                            ? "Copy " + files + ", and run that program with "
                                    + files.resolve("appendonly.aof.manifest") + ". It is located next to "
                                    + ServerPrograms.redis() + ", and drops all changes after the damage. Or"
                            : "Fix the cause and restart. If its files are damaged,")
                    + " move " + folder + " away and run './bourse restore BACKUPS --only=redis'");
        }
        return this;
    }

    /** Starts the running server again whenever it dies, until {@link #kill} or {@link #close}. */
    public synchronized EmbeddedRedis keepRunning() {
        new Restarts("Redis", this, this::launch).watch(Objects.requireNonNull(server));
        return this;
    }

    /** The address with the password, for the setting {@code redis.url}. */
    public String url() {
        return "redis://:" + password + "@127.0.0.1:" + port;
    }

    /** The address with the user that may do what a process of this group needs, and no more. */
    public String url(String group) {
        return "redis://" + login(OWN_USERS.contains(group) ? group : READER) + "@127.0.0.1:" + port;
    }

    /** A user and its password, with a colon between them. */
    String login(String user) {
        return user + ":" + ServerPassword.ofUser(password, user);
    }

    /** The password, for replicas and Sentinels in tests. */
    public String password() {
        return password;
    }

    /** The port on loopback. */
    public int port() {
        return port;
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
        try {
            ServerPassword.write(PrivateFiles.folder(folder), password);
            ServerProcess launched = startProcess();
            try {
                RunningRedis.write(folder, url(), launched.pid());
            } catch (IOException unrecorded) {
                launched.kill();
                throw unrecorded;
            }
            server = launched;
            return launched;
        } catch (IOException failed) {
            throw new StartFailure("cannot use " + folder + " for Redis: " + failed.getMessage(), failed);
        }
    }

    private ServerProcess startProcess() throws IOException {
        Path data = ServerUser.REDIS.folder(folder.resolve("data"));
        if (Files.isDirectory(data.resolve(APPEND_ONLY), LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(data.resolve(APPEND_ONLY), "*.incr.aof")) {
                for (Path file : files) {
                    AppendOnlyFile.removeTornEnd(file);
                }
            }
        }
        String lines = String.join(
                "\n",
                "port " + port,
                "bind 127.0.0.1",
                "requirepass " + password,
                "masterauth " + password,
                USER.matcher(ServerPassword.users("users.conf"))
                        .replaceAll(user -> "$1" + ServerPassword.ofUser(password, user.group(2))),
                "dir \"" + ServerUser.pathOf(data) + "\"",
                "appendonly yes",
                "appendfsync always",
                // Keeps the append-only file small, because the next start reads all of it.
                "auto-aof-rewrite-min-size 4mb",
                "save \"\"",
                // By default, a master waits 5 s for further replicas.
                "repl-diskless-sync-delay 0",
                String.join("\n", options),
                "");
        // The configuration has the password, so it goes through the standard input.
        ProcessBuilder command =
                ServerUser.REDIS.command(data, List.of(ServerPrograms.redis().toString(), "-"));
        return ServerProcess.start("Redis", command, lines, folder.resolve("redis.log"));
    }
}
