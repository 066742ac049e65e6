package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.TickCollector.Tick;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Polling;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two data processes in a real cluster, one of which ends. A third process reads the log. */
final class FailoverIT {
    private static final int SYMBOLS = 40;
    private static final int ROWS = 6_000;

    private final TestCluster cluster = TestNode.cluster().with("cluster.partitions", "16");

    private static void run(TestNode node, Map<String, String> values) {
        Settings settings = Settings.of(values);
        DataGroup group = new DataGroup();
        group.check(settings);
        assertThat(settings.faults()).isEmpty();
        group.deploy(node.node(), settings).mapEmpty().await();
    }

    private static List<Tick> expected(int symbol) {
        List<Tick> ticks = new ArrayList<>();
        for (int row = symbol; row < ROWS; row += SYMBOLS) {
            ticks.add(new Tick("S" + symbol, ticks.size() + 1, CountedFile.START + row, row + 1L, 1));
        }
        return ticks;
    }

    private static void assertComplete(LoggedTicks log) {
        await().pollInterval(Polling.SLOW).until(log::count, equalTo(ROWS));
        Map<String, List<Tick>> ticks = log.ticks().stream().collect(Collectors.groupingBy(Tick::symbol));
        for (int symbol = 0; symbol < SYMBOLS; symbol++) {
            assertThat(ticks.get("S" + symbol)).isEqualTo(expected(symbol));
        }
        log.assertOrdered();
    }

    private static void awaitSafe(TestNode node) {
        await().until(() -> node.node().hazelcast().getPartitionService().isClusterSafe());
    }

    @Test
    void afterAKillDuringAFileTheLogHasEveryTickOnce(@TempDir Path folder) throws Exception {
        Map<String, String> settings =
                Map.of("data.feed", CountedFile.write(folder, SYMBOLS, ROWS).toString(), "data.file.speed", "1x");
        try (TestNode reader = cluster.start("web");
                TestNode first = cluster.start("data");
                TestNode second = cluster.start("data")) {
            awaitSafe(reader);
            LoggedTicks log = new LoggedTicks(reader.node());
            run(first, settings);
            run(second, settings);
            await().pollInterval(Polling.SLOW).until(() -> log.count() > ROWS / 3);
            awaitSafe(reader);
            first.kill();

            assertComplete(log);
        }
    }

    @Test
    void afterAProcessJoinsAndAnotherLeavesTheLogHasEveryTickOnce(@TempDir Path folder) throws Exception {
        Map<String, String> settings =
                Map.of("data.feed", CountedFile.write(folder, SYMBOLS, ROWS).toString(), "data.file.speed", "1x");
        try (TestNode reader = cluster.start("web");
                TestNode second = cluster.start("data")) {
            LoggedTicks log = new LoggedTicks(reader.node());
            try (TestNode first = cluster.start("data")) {
                awaitSafe(reader);
                run(first, settings);
                await().pollInterval(Polling.SLOW).until(() -> log.count() > ROWS / 6);
                run(second, settings);
                await().pollInterval(Polling.SLOW).until(() -> log.count() > ROWS / 3);
            }
            assertComplete(log);
        }
    }

    @Test
    @Tag("long")
    void afterAKillTheGeneratorContinuesWithTheNextSequences() {
        Map<String, String> settings =
                Map.of("data.instruments", "40", "data.generator.period", "50ms", "data.generator.history", "5s");
        try (TestNode reader = cluster.start("web");
                TestNode first = cluster.start("data");
                TestNode second = cluster.start("data")) {
            awaitSafe(reader);
            LoggedTicks log = new LoggedTicks(reader.node());
            run(first, settings);
            run(second, settings);
            await().pollInterval(Polling.SLOW).until(() -> log.count() > 6_000);
            awaitSafe(reader);
            first.kill();
            int atKill = log.count();
            await().pollInterval(Polling.SLOW).until(() -> log.count() > atKill + 4_000);
            List<Tick> all = log.ticks();
            log.assertOrdered();
            for (var instrument : reader.node().instruments().universe().instruments()) {
                List<Tick> own = all.stream()
                        .filter(tick -> tick.symbol().equals(instrument.symbol()))
                        .toList();
                long start = own.getFirst().sequence();
                assertThat(own.stream().map(Tick::sequence))
                        .containsExactlyElementsOf(LongStream.range(start, start + own.size())
                                .boxed()
                                .toList());
                assertThat(own).allSatisfy(tick -> assertThat(tick.time() / 50).isEqualTo(tick.sequence() - 1));
            }
        }
    }
}
