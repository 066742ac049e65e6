package dev.bourse.data.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.CountedFile;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.TestNode;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acquires and releases partitions of a recorded file. */
class FileFeedIT {
    private static final int SYMBOLS = 3;
    private static final int ROWS = 30;

    @TempDir
    private Path folder;

    /** Otherwise the next owner would read the whole file again. */
    @Test
    void aPartitionAtTheEndOfTheFileKeepsItsPositionWhenAnotherIsReleased() throws Exception {
        try (TestNode node = TestNode.alone()) {
            FeedRun run = new FeedRun(node);
            List<Integer> partitions = start(node, run);
            acquire(run, partitions.get(0));
            await().until(() -> run.ticks().size(), equalTo(ROWS / SYMBOLS));
            acquire(run, partitions.get(1));
            acquire(run, partitions.get(2));
            await().until(() -> run.ticks().size(), equalTo(ROWS));
            FeedPosition end = position(run, partitions.get(2));

            run.onContext(() -> run.feed().release(partitions.get(1))).await();

            assertThat(end.mark("time")).isPositive();
            assertThat(position(run, partitions.get(2))).isEqualTo(end);
            run.stop();
        }
    }

    /** This happens if a process loses all partitions soon after its start and then gets another one. */
    @Test
    void aPartitionAcquiredAfterTheReleaseOfAllOthersIsRead() throws Exception {
        try (TestNode node = TestNode.alone()) {
            FeedRun run = new FeedRun(node);
            List<Integer> partitions = start(node, run);

            run.onContext(() -> run.feed()
                            .acquire(partitions.get(0), Optional.empty())
                            .compose(acquired -> run.feed().release(partitions.get(0)))
                            .compose(released -> run.feed().acquire(partitions.get(1), Optional.empty())))
                    .await();

            await().until(() -> run.ticks().size(), equalTo(ROWS / SYMBOLS));
            assertThat(run.ticks()).allMatch(tick -> tick.startsWith("S1 "));
            run.stop();
        }
    }

    /** Starts the feed. Returns the partitions of the symbols. */
    private List<Integer> start(TestNode node, FeedRun run) throws IOException {
        List<Integer> partitions = new ArrayList<>();
        for (int symbol = 0; symbol < SYMBOLS; symbol++) {
            partitions.add(node.node()
                    .partitions()
                    .of(node.node()
                            .instruments()
                            .add(new InstrumentDraft("S" + symbol, 2, 0, 1, 1, 0))
                            .await()
                            .id()));
        }
        run.start(
                new FileFeed(),
                Map.of("data.feed", CountedFile.write(folder, SYMBOLS, ROWS).toString(), "data.file.speed", "max"),
                false);
        return partitions;
    }

    private static void acquire(FeedRun run, int partition) {
        run.onContext(() -> run.feed().acquire(partition, Optional.empty())).await();
    }

    private static FeedPosition position(FeedRun run, int partition) {
        return run.onContext(() -> Future.succeededFuture(run.feed().position(partition)))
                .await();
    }
}
