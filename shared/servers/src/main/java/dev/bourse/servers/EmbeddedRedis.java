package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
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
     * Starts the server, also after {@link #kill} or {@link #close}. It accepts connections some moments later.
     *
     * @throws StartFailure if the folder cannot be used, for example because another process uses it
     */
    public synchronized EmbeddedRedis start() {
        close();
        RunningRedis.in(folder).filter(RunningRedis::staysAlive).ifPresent(other -> {
            throw new StartFailure(
                    "another process of Bourse uses " + folder + ", end it, or start this one in another folder");
        });
        launch();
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
