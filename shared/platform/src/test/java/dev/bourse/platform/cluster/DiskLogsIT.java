package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.replay.CheckpointStore;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.Checkpoint;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process without a cluster finds the logs, checkpoints and instruments of the one before it. */
class DiskLogsIT {
    private static final InstrumentDraft DRAFT = new InstrumentDraft("ACME", 2, 0, 1, 1, 100);

    @TempDir
    Path folder;

    private static List<LogEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(sequence -> new LogEntry(sequence, new byte[100], new byte[] {(byte) sequence}))
                .toList();
    }

    @Test
    void theNextProcessContinuesAfterACrash() throws IOException {
        LogMark mark = new LogMark(5, new byte[] {1, 2, 3});
        Checkpoint checkpoint = new Checkpoint(4, new byte[1_000]);
        Instrument instrument;
        try (TestNode node = TestNode.stored(folder)) {
            instrument = node.node().instruments().add(DRAFT).await();
            ReplayLog ticks = node.node().logs().ticks();
            ticks.open(3, 7).await();
            ticks.append(3, 7, entries(1, 20), Optional.of(mark)).await();
            CheckpointStore checkpoints = node.node().logs().checkpoints("state");
            checkpoints.open(3, 7).await();
            checkpoints.store(3, 7, checkpoint, 0).await();
            node.kill();
        }
        // The process has died while it wrote an entry.
        Files.write(folder.resolve("ticks/3.log"), new byte[] {0, 0, 0, 120, 1, 2, 3}, StandardOpenOption.APPEND);

        try (TestNode node = TestNode.stored(folder)) {
            assertThat(node.node().instruments().universe().bySymbol("ACME")).contains(instrument);
            ReplayLog ticks = node.node().logs().ticks();
            LogHead head = ticks.open(3, 1).await();
            assertThat(head.last()).isEqualTo(20);
            assertThat(head.mark()).isEqualTo(mark);
            assertThat(ticks.read(3, 0).await().entries()).isEqualTo(entries(1, 20));
            ticks.append(3, 1, entries(21, 22), Optional.empty()).await();
            assertThat(ticks.read(3, 0).await().entries()).isEqualTo(entries(1, 22));
            assertThat(node.node().logs().checkpoints("state").open(3, 1).await())
                    .isEqualTo(new Checkpoints(1, List.of(checkpoint)));
        }
    }
}
