package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The servers start from what a power cut leaves behind, or say why they cannot. */
class PowerCutIT {
    private static final String CHANGES = "data/appendonlydir/appendonly.aof.1.incr.aof";

    @TempDir
    static Path database = Path.of("");

    @TempDir
    Path folder;

    /** The power failed during the first start, too. */
    @BeforeAll
    static void createTheDatabase() throws IOException {
        Files.createFile(Files.createDirectory(database.resolve("data.part")).resolve("PG_VERSION"));
        postgres().start().close();
    }

    @Test
    void postgresStartsAlthoughItsProcessIdIsInUseAgain() throws IOException {
        ProcessBuilder ofTheSameUser = ServerUser.POSTGRES.command(Path.of("/"), List.of("sleep", "600"));
        ServerProcess other = ServerProcess.start("sleep", ofTheSameUser, "", folder.resolve("log"));
        try {
            await().until(() -> ProcessHandle.of(other.pid())
                    .orElseThrow()
                    .info()
                    .command()
                    .orElse("")
                    .endsWith("sleep"));
            assertPostgresStartsWithLock(other.pid() + "\n" + database.resolve("data") + "\n1700000000\n5432\n");
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.kill();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 80})
    void postgresStartsAlthoughItsLockFileHasOnlyZeros(int length) throws IOException {
        assertPostgresStartsWithLock("\0".repeat(length));
    }

    @Test
    void theLockOfARunningPostgresStays() {
        try (EmbeddedPostgres first = postgres().start()) {
            assertThatThrownBy(postgres()::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContainingAll("(PID " + first.pid() + ")", "Stop the server that uses this directory");
            assertThat(EmbeddedPostgres.running(database).map(EmbeddedPostgres::url))
                    .contains(first.url());
        }
    }

    @Test
    void aDamagedPostgresGivesItsOwnReasonAndTheCure() throws IOException {
        Path control = database.resolve("data/global/pg_control");
        byte[] intact = Files.readAllBytes(control);
        Files.write(control, new byte[0]);
        try {
            assertThatThrownBy(postgres()::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContainingAll("global/pg_control", "restore BACKUPS --only=database");
        } finally {
            Files.write(control, intact);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*3\r\n$3\r\nSET\r\n$5\r\npri"})
    void redisKeepsAllAnsweredChangesIfItsFileEndsWithZeros(String tornCommand) throws IOException {
        storeInRedis();
        Files.writeString(folder.resolve(CHANGES), tornCommand + "\0".repeat(10_000), StandardOpenOption.APPEND);
        Files.writeString(
                folder.resolve("pid"), String.valueOf(ProcessHandle.current().pid()));
        Files.setLastModifiedTime(folder.resolve(RedisAddress.FILE), FileTime.fromMillis(0));

        try (EmbeddedRedis redis = redis().start()) {
            assertThat(call(redis, "INCR price")).isEqualTo(":43");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*1\r\n$4\r\nEX"})
    void aTornTransactionOfRedisIsDroppedAndDoesNotSwallowLaterChanges(String tornEnd) throws IOException {
        storeInRedis();
        String change = "*1\r\n$5\r\nMULTI\r\n*2\r\n$4\r\nINCR\r\n$5\r\nprice\r\n";
        Files.writeString(
                folder.resolve(CHANGES), change + "*1\r\n$4\r\nEXEC\r\n" + change + tornEnd, StandardOpenOption.APPEND);

        for (String price : List.of(":44", ":45")) {
            try (EmbeddedRedis redis = redis().start()) {
                assertThat(call(redis, "INCR price")).isEqualTo(price);
                redis.kill();
            }
        }
    }

    @Test
    void redisDropsNoChangesBehindDamageButGivesItsOwnReasonAndTheCure() throws IOException {
        storeInRedis();
        byte[] changes = Files.readAllBytes(folder.resolve(CHANGES));
        changes[0] = 0;
        Files.write(folder.resolve(CHANGES), changes);

        assertThatThrownBy(redis()::start)
                .isInstanceOf(StartFailure.class)
                .hasMessageContainingAll("Bad file format", "appendonly.aof.manifest", "--only=redis");
        assertThat(folder.resolve(CHANGES)).hasBinaryContent(changes);
    }

    private static void assertPostgresStartsWithLock(String content) throws IOException {
        ServerUser.POSTGRES.own(Files.writeString(database.resolve("data/postmaster.pid"), content));
        try (EmbeddedPostgres server = postgres().start()) {
            assertThat(EmbeddedPostgres.running(database).map(EmbeddedPostgres::url))
                    .contains(server.url());
        }
    }

    private void storeInRedis() throws IOException {
        try (EmbeddedRedis redis = redis().start()) {
            assertThat(call(redis, "SET price 42")).isEqualTo("+OK");
            redis.kill();
        }
    }

    private static EmbeddedPostgres postgres() {
        return EmbeddedPostgres.at(database, FreePorts.tcp());
    }

    private EmbeddedRedis redis() {
        return EmbeddedRedis.at(folder, FreePorts.tcp());
    }

    private static String call(EmbeddedRedis redis, String command) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
            String commands = "AUTH " + redis.password() + "\r\n" + command + "\r\n";
            socket.getOutputStream().write(commands.getBytes(StandardCharsets.UTF_8));
            BufferedReader answers =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(answers.readLine()).isEqualTo("+OK");
            return answers.readLine();
        }
    }
}
