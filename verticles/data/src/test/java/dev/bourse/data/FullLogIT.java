package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.TickCollector.Tick;
import dev.bourse.data.feed.TcpFeed;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogSlice;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A cluster without a state group. Nothing trims the log of its partition, so it becomes full. */
final class FullLogIT {
    private static final long TICKS = 80_000;
    private static final long CHUNK = 2_000;
    private static final long MAX_BYTES = 1 << 20;

    private final TestNode test = TestNode.cluster()
            .with("cluster.partitions", "1")
            .with("log.ticks-megabytes", "1")
            .start("data");
    private final ReplayLog log = test.node().logs().ticks();
    /** Ticks read from the log before it was trimmed. */
    private final List<Tick> ticks = new ArrayList<>();

    private final List<String> answers = new CopyOnWriteArrayList<>();
    private final ExecutorService writer = Executors.newSingleThreadExecutor();
    private long read;

    @AfterEach
    void close() {
        writer.shutdown();
        test.close();
    }

    @Test
    void aNewOwnerKeepsTheLogForAHistoryThatHasNotReturnedYet() {
        test.node().maps().initialize(MapType.COUNTERS, LogLineage.CREATED, 1L).await();
        run("block");
        await().until(() -> log.head(0).await().mark().sequence() > 0);

        assertThat(log.trim(0, Long.MAX_VALUE).await().first()).isOne();
    }

    private int run(String whenFull) {
        test.node().instruments().add(new InstrumentDraft("ABC", 0, 0, 1, 1, 0)).await();
        Settings settings =
                Settings.of(Map.of("data.feed", "tcp", "data.tcp.address", "127.0.0.1:0", "data.when-full", whenFull));
        DataOptions options = DataOptions.from(settings);
        assertThat(settings.faults()).isEmpty();
        test.node()
                .vertx()
                .deployVerticle(new DataVerticle(test.node(), options))
                .await();
        await().until(() -> test.node().ownership().held(DataGroup.NAME).size(), equalTo(1));
        return ((TcpFeed) options.feeds().getFirst()).port();
    }

    /** Sends in chunks until the log is full, then all other ticks at once. */
    private Socket send(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        Thread.startVirtualThread(() -> read(socket));
        write(socket, "HELLO acme\n");
        long sequence = 0;
        while (counted("data.log.full") == 0) {
            long chunk = sequence + CHUNK;
            write(socket, lines(sequence, chunk));
            await().until(() -> counted("data.log.full") > 0 || answers.contains("ACK " + chunk));
            sequence = chunk;
        }
        assertThat(log.head(0).await().bytes()).isBetween(MAX_BYTES / 2, MAX_BYTES);
        write(socket, lines(sequence, TICKS) + "BYE\n");
        return socket;
    }

    private static String lines(long after, long last) {
        StringBuilder lines = new StringBuilder();
        for (long sequence = after + 1; sequence <= last; sequence++) {
            lines.append("T %d 1000 ABC %d 1\n".formatted(sequence, sequence));
        }
        return lines.toString();
    }

    /** Writes in the order of the calls on another thread, since the feed may stop reading. */
    private void write(Socket socket, String text) {
        writer.execute(() -> {
            try {
                socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException ended) {
                throw new UncheckedIOException(ended);
            }
        });
    }

    private void read(Socket socket) {
        try {
            new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .lines()
                    .forEach(answers::add);
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }

    private long counted(String name) {
        return test.telemetry().counter(name, "").count();
    }

    /** Reads all entries, then trims the log as the state group does after a checkpoint. */
    private int trim() {
        LogSlice slice;
        do {
            slice = log.read(0, read).await();
            for (LogEntry entry : slice.entries()) {
                TickBatch batch = (TickBatch) BatchCodec.decode(ByteBuffer.wrap(entry.batch()));
                for (int i = 0; i < batch.size(); i++) {
                    ticks.add(new Tick("ABC", batch.sequence(i), batch.time(i), batch.price(i), batch.size(i)));
                }
                read = entry.sequence();
            }
        } while (!slice.entries().isEmpty());
        log.trim(0, read).await();
        return ticks.size();
    }

    /** Trims the log until all ticks are acknowledged. */
    private void finish(Socket socket) throws IOException {
        try (socket) {
            await().until(() -> trim() >= 0 && answers.contains("BYE"));
        }
        assertThat(answers).contains("ACK " + TICKS);
        trim();
        assertThat(ticks.stream().map(Tick::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, ticks.size()).boxed().toList());
    }

    @Test
    void withBlockTheVendorWaitsWhileTheLogIsFull() throws Exception {
        Socket socket = send(run("block"));
        await().until(() -> counted("data.blocked") > 0);
        finish(socket);

        assertThat(ticks.stream().map(Tick::price))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, TICKS).boxed().toList());
    }

    @Test
    void withShedTicksAreDroppedWhileTheLogIsFull() throws Exception {
        Socket socket = send(run("shed"));
        await().until(() -> counted("data.shed") > 0);
        finish(socket);

        assertThat(ticks).hasSize((int) (TICKS - counted("data.shed")));
    }

    @Test
    void withConflateTicksAreMergedWhileTheLogIsFull() throws Exception {
        Socket socket = send(run("conflate"));
        await().until(() -> counted("data.conflated") > 0);
        finish(socket);

        assertThat(ticks).hasSize((int) (TICKS - counted("data.conflated")));
        assertThat(ticks.stream().mapToLong(Tick::size).sum()).isEqualTo(TICKS);
        assertThat(ticks.getLast().price()).isEqualTo(TICKS);
    }

    @Test
    void eachTickOfADerivedTopicIsLoggedOnce() {
        int id = test.node()
                .instruments()
                .add(new InstrumentDraft("^SPREAD", 4, 0, 1, 1, 0))
                .await()
                .id();
        run("block");
        JsonArray first = JsonArray.of(id, 119_999L, -5L, 0);

        derive(JsonArray.of(first));
        derive(JsonArray.of(first));
        derive(JsonArray.of(JsonArray.of(id, 59_999L, 1L, 0), first, JsonArray.of(id, 179_999L, 7L, 0)));

        trim();
        assertThat(ticks).containsExactly(new Tick("ABC", 1, 119_999, -5, 0), new Tick("ABC", 2, 179_999, 7, 0));
    }

    private void derive(JsonArray derived) {
        test.node()
                .vertx()
                .eventBus()
                .request("derived.0", JsonObject.of("ticks", derived))
                .await();
    }
}
