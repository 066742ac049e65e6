package dev.bourse.chaos.seed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.replay.LogOptions;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The analysis of a process without a cluster loses nothing that was acknowledged when the power fails. */
class LostPowerTest {
    private static final int BATCH_BYTES = 50_000;

    private final Vertx vertx = Vertx.vertx();
    private final SimulatedDisk disk = new SimulatedDisk(new World(1, null), "disk");
    private final Path folder = disk.path("/analysis");

    private Logs logs = start();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void everyAppendAndCheckpointSurvives() {
        append(1, 3);
        Checkpoint checkpoint = new Checkpoint(3, new byte[1_000]);
        logs.checkpoints("state").store(0, 1, checkpoint, 0).await();
        append(4, 5);

        losePower();

        assertThat(logs.checkpoints("state").find(0).await().newestFirst()).containsExactly(checkpoint);
        assertThat(logs.ticks().head(0).await().last()).isEqualTo(5);
    }

    @Test
    void aLogThatWasJustRewrittenIsStillThere() {
        append(1, 20);
        logs.ticks().trim(0, 18).await();

        losePower();

        LogSlice rest = logs.ticks().read(0, 18).await();
        assertThat(rest.entries()).extracting(LogEntry::sequence).containsExactly(19L, 20L);
    }

    @Test
    void theInstrumentsOfLoggedTicksAreKnown() throws IOException {
        SharedMaps.inFolder(vertx, folder)
                .initialize(MapType.INSTRUMENTS, 1, "ACME")
                .await();
        append(1, 1);

        losePower();

        assertThat(SharedMaps.inFolder(vertx, folder).entries(MapType.INSTRUMENTS))
                .containsEntry(1, "ACME");
    }

    private void append(long first, long last) {
        logs.ticks().open(0, 1).await();
        for (long sequence = first; sequence <= last; sequence++) {
            List<LogEntry> entry = List.of(new LogEntry(sequence, new byte[BATCH_BYTES], new byte[0]));
            LogMark mark = new LogMark(sequence, new byte[0]);
            logs.ticks().append(0, 1, entry, Optional.of(mark)).await();
        }
    }

    private void losePower() {
        disk.losePower();

        logs = start();
    }

    private Logs start() {

        LogOptions options = new LogOptions(false, Optional.of(folder), 1, 4 << 20, 1 << 20);
        return Logs.onDisk(vertx, options, new PrometheusTelemetry(), Clock.SYSTEM);
    }
}
