package dev.bourse.data.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs one feed on a real node and stores its ticks as {@code SYMBOL time price size}. */
public final class FeedRun {
    private final TestNode test;
    private final InstrumentRegistry registry;
    private final Node node;
    private final Context context;
    private final List<String> ticks = Collections.synchronizedList(new ArrayList<>());
    private final AtomicBoolean room = new AtomicBoolean(true);
    private Feed feed = new GeneratorFeed();
    private RegistryInstruments instruments;

    FeedRun(TestNode test) {
        this(test, test.node().instruments());
    }

    /** Adds new symbols to another registry than that of the node. */
    FeedRun(TestNode test, InstrumentRegistry registry) {
        this(test, registry, test.node().clock());
    }

    /** Also gives the feed another clock. */
    public FeedRun(TestNode test, InstrumentRegistry registry, Clock clock) {
        Node real = test.node();
        this.node = new Node(
                real.name(),
                real.vertx(),
                real.member(),
                real.ownership(),
                real.logs(),
                real.maps(),
                real.instruments(),
                real.telemetry(),
                clock);
        this.test = test;
        this.registry = registry;
        this.context = test.node().vertx().getOrCreateContext();
        this.instruments = instruments(false);
    }

    /** The running feed. */
    public Feed feed() {
        return feed;
    }

    RegistryInstruments instruments() {
        return instruments;
    }

    public List<String> ticks() {
        return ticks;
    }

    /** Whether there is room for ticks. */
    public AtomicBoolean room() {
        return room;
    }

    /** Starts a TCP feed with these settings. Returns its port. */
    int tcp(Map<String, String> values, boolean adding) {
        return tcp(TcpFeed.Limits.DEFAULT, values, adding);
    }

    int tcp(TcpFeed.Limits limits, Map<String, String> values, boolean adding) {
        Map<String, String> all = new HashMap<>(values);
        all.put("data.tcp.address", "127.0.0.1:0");
        TcpFeed tcp = new TcpFeed(limits);
        start(tcp, all, adding);
        return tcp.port();
    }

    /** Starts an HTTP feed with these settings. Returns its port. */
    int http(Map<String, String> values) {
        return http(HttpFeed.Limits.DEFAULT, values);
    }

    int http(HttpFeed.Limits limits, Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put("data.http.address", "127.0.0.1:0");
        HttpFeed http = new HttpFeed(limits);
        start(http, all, false);
        return http.port();
    }

    public void start(Feed started, Map<String, String> values, boolean adding) {
        feed = started;
        instruments = instruments(adding);
        Settings settings = Settings.of(values);
        feed.configure(settings);
        assertThat(settings.faults()).isEmpty();
        onContext(() -> feed.start(
                        new FeedContext(node, context, new StoringIntake(), instruments, RejectionListener.NONE)))
                .await();
    }

    public void stop() {
        onContext(() -> feed.stop()).await();
    }

    /** Signals to the feed that there is room. */
    public void resume() {
        context.runOnContext(run -> feed.resume());
    }

    private RegistryInstruments instruments(boolean adding) {
        return new RegistryInstruments(
                registry,
                adding,
                1_000,
                test.telemetry().counter("data.symbols.failed", "New symbols that could not be added to the cluster"));
    }

    /** Calls the feed on its context. */
    public <T> Future<T> onContext(Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(run -> action.get().onComplete(promise));
        return promise.future();
    }

    private final class StoringIntake implements TickIntake {
        @Override
        public Result offer(int instrument, long firstSequence, long time, long price, long size, int flags) {
            if (!room.get()) {
                return Result.FULL;
            }
            String symbol = registry.universe().byId(instrument).orElseThrow().symbol();
            ticks.add(symbol + " " + time + " " + price + " " + size);
            return Result.ACCEPTED;
        }

        @Override
        public Result offer(int instrument, BarRecord bar) {
            return offer(instrument, 1, bar.time(), bar.close(), bar.volume(), 0);
        }

        @Override
        public Result admit(LiveTick tick, Consumer<RecordVerdict> outcome) {
            Result result = offer(tick);
            if (result == Result.ACCEPTED) {
                outcome.accept(RecordVerdict.ACCEPTED);
            }
            return result;
        }

        @Override
        public boolean hasOnlyVendors() {
            return true;
        }

        @Override
        public void watermark(int partition, long time) {}
    }
}
