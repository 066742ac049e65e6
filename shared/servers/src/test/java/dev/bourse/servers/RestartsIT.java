package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that dies is started again without a person. */
class RestartsIT {
    @TempDir
    Path folder;

    private final int port = FreePorts.tcp();

    @Test
    void aRedisServerCountsAsRunningFromItsStartToItsEnd(@TempDir Path own) {
        for (int start = 0; start < 5; start++) {
            try (EmbeddedRedis server = EmbeddedRedis.at(own, FreePorts.tcp()).start()) {
                assertThat(EmbeddedRedis.running(own)).contains(server.url());
            }
            assertThat(EmbeddedRedis.running(own)).isEmpty();
        }
    }

    @Test
    void redisListensAgainAfterEachCrash() {
        try (EmbeddedRedis server = EmbeddedRedis.at(folder, port).start().keepRunning()) {
            killTwice(server::pid);
        }
        assertThat(listens()).isFalse();
    }

    @Test
    void postgresListensAgainAfterEachCrash() {
        try (EmbeddedPostgres server = EmbeddedPostgres.at(folder, port).start().keepRunning()) {
            killTwice(server::pid);
        }
        assertThat(listens()).isFalse();
    }

    @Test
    void aChildThatOutlivesPostgresDoesNotKeepTheNextOneFromStarting() {
        assumeTrue(Files.exists(Path.of("/proc/self/cwd")), "only Linux shows the folders of processes");
        try (EmbeddedPostgres server = EmbeddedPostgres.at(folder, port).start()) {
            ProcessHandle child = ProcessHandle.of(server.pid())
                    .orElseThrow()
                    .children()
                    .findFirst()
                    .orElseThrow();
            try {
                assertThat(Processes.signal(child.pid(), "STOP")).isTrue();
                server.kill();

                server.start();

                assertThat(listens()).isTrue();
            } finally {
                child.destroyForcibly();
            }
        }
    }

    private void killTwice(LongSupplier pid) {
        await().until(this::listens);
        for (int crash = 0; crash < 2; crash++) {
            long killed = pid.getAsLong();
            ProcessHandle.of(killed).orElseThrow().destroyForcibly();
            await().until(() -> pid.getAsLong() != killed && listens());
        }
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
