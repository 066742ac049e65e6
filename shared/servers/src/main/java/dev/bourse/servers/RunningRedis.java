package dev.bourse.servers;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.time.Clock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The Redis server that runs in a folder, which may belong to another process. Blocks. */
record RunningRedis(String url, long pid) {
    private static final String PID = "pid";
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final Duration LONGEST_START = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);

    static void write(Path folder, String url, long pid) throws IOException {
        PrivateFiles.replace(folder.resolve(PID), String.valueOf(pid));
        PrivateFiles.replace(folder.resolve(RedisAddress.FILE), url);
    }

    /** The server of a folder, if it accepts the password of this folder. */
    static Optional<RunningRedis> in(Path folder) {
        try {
            Path address = folder.resolve(RedisAddress.FILE);
            if (!Files.exists(address)) {
                return Optional.empty();
            }
            RunningRedis server = new RunningRedis(
                    PrivateFiles.secret(address),
                    Long.parseLong(Files.readString(folder.resolve(PID)).strip()));
            while (!server.answers()) {
                if (!server.isStarting(address)) {
                    return Optional.empty();
                }
            }
            return Optional.of(server);
        } catch (IOException | IllegalArgumentException unusable) {
            return Optional.empty();
        }
    }

    /** Whether the server keeps running. It exits shortly after the process that started it. */
    boolean staysAlive() {
        return ServerProcess.staysAlive(pid);
    }

    /**
     * A server starts listening only shortly after its start. Treating it as absent would start a second one on its
     * files.
     */
    private boolean isStarting(Path address) throws IOException {
        Duration age = Duration.between(
                Files.getLastModifiedTime(address).toInstant(), Instant.ofEpochMilli(Clock.SYSTEM.millis()));
        return age.abs().compareTo(LONGEST_START) < 0 && ServerProcess.staysAlive(pid, POLL);
    }

    /** Another program may have taken the port, but it does not know the password. */
    private boolean answers() {
        return ask().startsWith("+OK");
    }

    /** Whether the server has read its files. Until then, it accepts the password and refuses all else. */
    boolean hasLoaded() {
        return ask().equals("+OK +PONG");
    }

    private String ask() {
        RedisAddress address = RedisAddress.parse(url);
        HostPort server = address.servers().getFirst();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream()
                    .write(("AUTH " + address.password() + "\r\nPING\r\n").getBytes(StandardCharsets.UTF_8));
            BufferedReader answers =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            return answers.readLine() + " " + answers.readLine();
        } catch (IOException nobody) {
            return "";
        }
    }
}
