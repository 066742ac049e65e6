package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.TickCollector.Tick;
import dev.bourse.data.feed.TcpFeed;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.Health;
import io.vertx.core.Future;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The data group with a TCP feed on the real event bus, while its receiver is slow or no symbol can be added. */
final class FullPartitionsIT {
    private static final int TICKS = 10_000;
    private static final int BATCH = 4;
    private static final int WINDOW = 2;

    private final TestNode test = TestNode.alone();

    @AfterEach
    void close() {
        test.close();
    }

    /** Deploys the group with a TCP feed. Returns the port of the feed. */
    private int run(Node node, Map<String, String> values) {
        return run(node, options(values));
    }

    private static int run(Node node, DataOptions options) {
        node.vertx().deployVerticle(new DataVerticle(node, options)).await();
        return ((TcpFeed) options.feeds().getFirst()).port();
    }

    private static DataOptions options(Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put("data.feed", "tcp");
        all.put("data.tcp.address", "127.0.0.1:0");
        Settings settings = Settings.of(all);
        DataOptions options = DataOptions.from(settings);
        assertThat(settings.faults()).isEmpty();
        return options;
    }

    private int runWith(String whenFull) {
        DataOptions usual = options(Map.of("data.when-full", whenFull));
        return run(
                test.node(),
                new DataOptions(
                        usual.configured(),
                        usual.instruments(),
                        new DataOptions.BatchOptions(BATCH, usual.batches().loggedTicks(), WINDOW),
                        usual.whenFull(),
                        usual.lateness(),
                        usual.rejects()));
    }

    /** Sends ticks of size 1 with growing prices until all are acknowledged. */
    private static void send(int port) throws Exception {
        StringBuilder lines = new StringBuilder("HELLO acme\n");
        for (int sequence = 1; sequence <= TICKS; sequence++) {
            lines.append("T ")
                    .append(sequence)
                    .append(" 1000 ABC ")
                    .append(sequence)
                    .append(" 1\n");
        }
        talk(port, lines.append("BYE\n").toString(), "ACK " + TICKS);
    }

    private static void talk(int port, String text, String expected) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            assertThat(new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                            .lines())
                    .contains(expected);
        }
    }

    private long counted(String name) {
        return test.telemetry().counter(name, "").count();
    }

    @Test
    void withShedTicksWithoutRoomAreDroppedAndCounted() throws Exception {
        TickCollector collector = new TickCollector(test.node(), false);
        int port = runWith("shed");

        send(port);

        long kept = TICKS - counted("data.shed");
        assertThat(kept).isBetween(1L, (long) BATCH * (WINDOW + 1));
        collector.acknowledge();
        await().until(collector::count, equalTo((int) kept));
        assertThat(collector.ticks().stream().map(Tick::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, kept).boxed().toList());
        await().until(() -> counted("data.ticks"), equalTo(kept));
    }

    @Test
    void withBlockTheVendorWaitsAndNoTickIsLost() throws Exception {
        TickCollector collector = new TickCollector(test.node(), false);
        int port = runWith("block");
        FutureTask<Void> vendor = new FutureTask<>(() -> {
            send(port);
            return null;
        });
        Thread.startVirtualThread(vendor);

        await().until(() -> counted("data.blocked") > 0);
        assertThat(collector.count()).isLessThanOrEqualTo(BATCH * WINDOW);
        assertThat(vendor.isDone()).isFalse();
        collector.acknowledge();

        vendor.get();
        await().until(collector::count, equalTo(TICKS));
        assertThat(collector.ticks().stream().map(Tick::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, TICKS).boxed().toList());
        await().until(() -> counted("data.ticks"), equalTo((long) TICKS));
        assertThat(List.of(counted("data.shed"), counted("data.conflated"))).containsExactly(0L, 0L);
    }

    @Test
    void withConflateTicksWithoutRoomBecomeOneTick() throws Exception {
        TickCollector collector = new TickCollector(test.node(), false);
        int port = runWith("conflate");

        send(port);

        long kept = TICKS - counted("data.conflated");
        assertThat(kept).isBetween(2L, (long) BATCH * (WINDOW + 1) + 1);
        collector.acknowledge();
        await().until(collector::count, equalTo((int) kept));
        List<Tick> ticks = collector.ticks();
        assertThat(ticks.getLast().price()).isEqualTo(TICKS * 100_000_000L);
        assertThat(ticks.stream().mapToLong(Tick::size).sum()).isEqualTo(TICKS * 100_000_000L);
        assertThat(ticks.stream().map(Tick::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, kept).boxed().toList());
    }

    @Test
    void aSymbolThatCannotBeAddedIsReportedAndRetried() throws Exception {
        AtomicBoolean broken = new AtomicBoolean(true);
        Node node = test.node();
        Node failing = new Node(
                node.name(),
                node.vertx(),
                node.member(),
                node.ownership(),
                node.logs(),
                node.maps(),
                new BrokenRegistry(node.instruments(), broken),
                node.telemetry(),
                node.clock());
        int port = run(failing, Map.of());
        await().until(() -> ready().up());

        talk(port, "HELLO acme\nT 1 1000 FRESH 1.5 1\nBYE\n", "REJECT 1 unknown_symbol");

        assertThat(ready().up()).isFalse();
        assertThat(ready().reason()).contains("FRESH").contains("no member answers");
        assertThat(counted("data.symbols.failed")).isPositive();
        broken.set(false);
        await().until(() -> ready().up());
        talk(port, "HELLO acme\nT 2 1000 FRESH 1.5 1\nBYE\n", "ACK 2");
    }

    private Health.Status ready() {
        return Objects.requireNonNull(
                test.node().telemetry().health().readiness().get("data"));
    }

    /** A registry that adds no instruments while it is broken. */
    private record BrokenRegistry(InstrumentRegistry whole, AtomicBoolean broken) implements InstrumentRegistry {
        @Override
        public Universe universe() {
            return whole.universe();
        }

        @Override
        public Future<Instrument> add(InstrumentDraft draft) {
            return broken.get() ? Future.failedFuture("no member answers") : whole.add(draft);
        }

        @Override
        public Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
            return broken.get() ? Future.failedFuture("no member answers") : whole.addAll(drafts);
        }

        @Override
        public Future<Instrument> remove(String symbol) {
            return whole.remove(symbol);
        }

        @Override
        public void onChange(InstrumentListener listener) {
            whole.onChange(listener);
        }
    }
}
