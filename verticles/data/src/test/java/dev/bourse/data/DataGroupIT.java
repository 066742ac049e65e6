package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.TickCollector.Tick;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the data group on a real node, with a receiver in place of the state group. */
final class DataGroupIT {
    private final TestNode test = TestNode.alone();

    @AfterEach
    void close() {
        test.close();
    }

    private TickCollector run(Map<String, String> values) {
        Settings settings = Settings.of(values);
        DataGroup group = new DataGroup();
        group.check(settings);
        assertThat(settings.faults()).isEmpty();
        TickCollector collector = new TickCollector(test.node());
        group.deploy(test.node(), settings).mapEmpty().await();
        return collector;
    }

    @Test
    void everyRowOfAFileIsSentOnceAndInOrder(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("ticks.csv"), """
            timestamp,symbol,price,size
            1200001000,ABC,1.5,10
            1200001001,XYZ,2,20
            1200001002,ABC,x1,20
            1200001003,ABC,1.25,30
            """);

        TickCollector collector = run(Map.of("data.feed", file.toString(), "data.file.speed", "max"));

        await().until(collector::count, equalTo(3));
        assertThat(collector.of("ABC"))
                .containsExactly(
                        new Tick("ABC", 1, 1_200_001_000_000L, 150, 10),
                        new Tick("ABC", 2, 1_200_001_003_000L, 125, 30));
        assertThat(collector.of("XYZ")).containsExactly(new Tick("XYZ", 1, 1_200_001_001_000L, 2, 20));
        await().until(() -> collector.watermark(63), equalTo(1_200_001_020_000L));
        var report = test.node()
                .vertx()
                .eventBus()
                .<JsonObject>request(DataVerticle.reportAddress(test.node()), "")
                .map(Message::body)
                .await();
        assertThat(report.getJsonObject("file").getJsonObject("rejected").getMap())
                .isEqualTo(Map.of("price", 1L));
    }

    @Test
    void everyRejectedRecordIsWrittenToTheFileOfRejects(@TempDir Path folder) throws Exception {
        StringBuilder lines = new StringBuilder("timestamp,symbol,price,size\n1200001000,ABC,1.5,10\n");
        List<String> expected = new ArrayList<>();
        for (int record = 3; record <= 5_000; record++) {
            lines.append("1200001001,ABC,x").append(record).append(",10\n");
            expected.add("file," + record + ",price,\"1200001001,ABC,x" + record + ",10\"");
        }
        Path file = Files.writeString(folder.resolve("ticks.csv"), lines.append("1200001002,ABC,1.6,10\n"));
        Path rejects = folder.resolve("logs").resolve("rejects.csv");

        DataOptions usual = DataOptions.from(Settings.of(Map.of(
                "data.feed", file.toString(), "data.file.speed", "max", "data.rejects.file", rejects.toString())));
        DataOptions withShortQueue = new DataOptions(
                usual.configured(),
                usual.instruments(),
                usual.batches(),
                usual.whenFull(),
                usual.lateness(),
                new RejectionOptions(usual.rejects().file(), 1));

        TickCollector collector = new TickCollector(test.node());
        test.node()
                .vertx()
                .deployVerticle(new DataVerticle(test.node(), withShortQueue))
                .await();

        await().until(collector::count, equalTo(2));
        await().until(() -> written(rejects).size(), equalTo(expected.size()));
        assertThat(written(rejects).stream().map(line -> line.substring(line.indexOf(',') + 1)))
                .containsExactlyElementsOf(expected);
        assertThat(written(rejects)).allSatisfy(line -> assertThat(line).matches("20\\d\\d-\\d\\d-\\d\\dT.*Z,file,.*"));
    }

    private static List<String> written(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException unread) {
            throw new UncheckedIOException(unread);
        }
    }

    @Test
    void theGeneratorNumbersTheTicksOfEachInstrumentWithoutGaps() {
        TickCollector collector = run(
                Map.of("data.instruments", "50", "data.generator.period", "100ms", "data.generator.history", "19s"));

        await().until(() -> collector.count() > 10_000);
        String symbol = collector.ticks().getFirst().symbol();
        List<Tick> ticks = collector.of(symbol);
        long first = ticks.getFirst().sequence();
        assertThat(ticks.stream().map(Tick::sequence))
                .containsExactlyElementsOf(
                        LongStream.range(first, first + ticks.size()).boxed().toList());
        assertThat(ticks).allSatisfy(tick -> assertThat(tick.time() / 100).isEqualTo(tick.sequence() - 1));
        assertThat(test.node().instruments().universe().size()).isEqualTo(50);
    }
}
