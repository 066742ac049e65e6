package dev.bourse.web;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.BarJson;
import dev.bourse.platform.bus.BatchMessageCodec;
import dev.bourse.platform.bus.BatchPublisher;
import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.ownership.Ownership;
import dev.bourse.platform.cluster.ownership.PartitionOwner;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.cluster.replay.Logs;
import dev.bourse.platform.http.ExplanationDocument;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/** Owners of states and signals without a cluster: four partitions on the test's Vert.x. Tests make them publish. */
public final class FakeCluster implements InstrumentRegistry, Telemetry {
    static final Partitions PARTITIONS = new Partitions(4);
    private static final long TIMEOUT_SECONDS = 30;

    final Vertx vertx;
    /** Counts the observers of the states and signals of each partition. */
    private final CountDownLatch observed = new CountDownLatch(2 * PARTITIONS.count());

    private final Context owner;
    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> queries = new ConcurrentHashMap<>();
    private final Health health = new Health();
    private final long[] stateSequences = new long[PARTITIONS.count()];
    private final Map<Integer, long[]> newest = new ConcurrentHashMap<>();
    private final List<BatchPublisher<SignalBatch>> signals = new ArrayList<>();
    private final List<Observers<StateBatch>> observers = new ArrayList<>();
    private final List<InstrumentListener> listeners = new CopyOnWriteArrayList<>();
    private volatile Universe universe;
    private volatile boolean silent;
    private volatile Runnable afterUniverseRequest = () -> {};

    FakeCluster(Vertx vertx, int instruments) {
        this.vertx = vertx;
        owner = vertx.getOrCreateContext();
        universe = StateBatches.universe(instruments);
        BatchMessageCodec.register(vertx.eventBus());
        CountDownLatch started = new CountDownLatch(1);
        owner.runOnContext(start -> {
            IntStream.range(0, PARTITIONS.count()).forEach(this::startPartition);
            started.countDown();
        });
        await(started);
    }

    private void startPartition(int partition) {
        observers.add(new Observers<>(
                        vertx.eventBus(),
                        Stage.STATES,
                        partition,
                        1,
                        0,
                        Clock.SYSTEM::nanos,
                        FlowCounters.NONE,
                        since -> newest(partition))
                .readyIf(() -> !silent));
        signals.add(new BatchPublisher<>(
                vertx.eventBus(), Stage.SIGNALS, partition, 1, 0, Clock.SYSTEM::nanos, FlowCounters.NONE));
        vertx.eventBus().<JsonObject>consumer(Stage.STATES.query(partition), query -> states(partition, query));
        vertx.eventBus().<JsonObject>consumer(Stage.SIGNALS.query(partition), query -> signals(partition, query));
    }

    private static void await(CountDownLatch latch) {
        try {
            if (!latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the fake cluster was not ready in time");
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    Node node() {

        return new Node(
                "test",
                vertx,
                Optional.empty(),
                new NoGroups(PARTITIONS),
                Logs.none(),
                SharedMaps.inMemory(),
                this,
                this,
                Clock.SYSTEM);
    }

    /** The web group registers for no partitions. */
    private record NoGroups(Partitions partitions) implements Ownership {
        @Override
        public Future<Void> register(String group, PartitionOwner owner) {
            return Future.failedFuture(group + " is not a part of these tests");
        }

        @Override
        public Map<Integer, Long> held(String group) {
            return Map.of();
        }

        @Override
        public Future<Void> leave() {
            return Future.succeededFuture();
        }
    }

    /** Publishes a state as the owner of the instrument, after all partitions are observed. */
    void publish(int instrument, long sequence, long last) {
        await(observed);
        int partition = PARTITIONS.of(instrument);
        long nanos = Clock.SYSTEM.nanos();
        owner.runOnContext(now -> {
            BatchHeader header = new BatchHeader(partition, 1, ++stateSequences[partition], 0, nanos, nanos);
            StateBatches states = new StateBatches().state(instrument, sequence, nanos / 1_000_000, last);
            newest.put(instrument, new long[] {sequence, nanos / 1_000_000, last});
            observers.get(partition).sent(states.batch(header));
        });
    }

    void publish(Signal signal) {
        await(observed);
        int partition = PARTITIONS.of(signal.instrument());
        owner.runOnContext(now -> {
            BatchPublisher<SignalBatch> publisher = signals.get(partition);
            publisher.publish(publisher.number(0, 1, header -> new SignalBatch(header, List.of(signal))));
        });
    }

    /** From now on, no owner answers. */
    void stopAnswering() {
        silent = true;
    }

    long count(String name) {
        return counts.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(name))
                .mapToLong(entry -> entry.getValue().sum())
                .sum();
    }

    /** The number of queries with an operation. */
    long queryCount(String op) {
        return queries.getOrDefault(op, new LongAdder()).sum();
    }

    private void states(int partition, Message<JsonObject> query) {
        if (silent) {
            return;
        }
        if (observers.get(partition).takes(query)) {
            observing(query);
            return;
        }
        String op = query.body().getString("op");
        queries.computeIfAbsent(op, key -> new LongAdder()).increment();
        switch (op) {
            case "latest" -> query.reply(latest(partition));
            case "bars" -> {
                List<Bar> bars = new ArrayList<>();
                int limit = Math.min(400, query.body().getInteger("limit"));
                for (int bar = 400 - limit; bar < 400; bar++) {
                    bars.add(StateBatches.bar(bar, "101.00", 12));
                }
                query.reply(new JsonObject().put("bars", BarJson.encode(bars)));
            }
            case "state" ->
                query.reply(new JsonObject()
                        .put(
                                "fields",
                                new JsonObject()
                                        .put(StateField.TIME.name(), 5_000)
                                        .put(StateField.LAST.name(), 10_150)
                                        .put(StateField.SESSION_OPEN.name(), 10_200)
                                        .put(StateField.PREVIOUS_CLOSE.name(), 10_000)
                                        .put(StateField.SESSION_VWAP.name(), 101_234_567)
                                        .put(StateField.AVERAGE_1M.name(), 101_000_000))
                        .put("sessionStart", 4_000)
                        .put(
                                "ticks",
                                new JsonArray(List.of(
                                        new JsonArray(List.of(1, 4_500, 10_200, 10, 0)),
                                        new JsonArray(List.of(2, 5_000, 10_150, 20, TickFlags.BUY))))));
            default -> query.fail(400, "op: '" + op + "'");
        }
    }

    private void observing(Message<JsonObject> query) {
        if ("observe".equals(query.body().getString("op"))) {
            observed.countDown();
        }
    }

    /** The last published state of each instrument of a partition. */
    private StateBatch newest(int partition) {
        StateBatches states = new StateBatches();
        newest.forEach((instrument, state) -> {
            if (PARTITIONS.of(instrument) == partition) {
                states.state(instrument, state[0], state[1], state[2]);
            }
        });
        return states.batch(new BatchHeader(partition, 1, stateSequences[partition], 0, 1, 1));
    }

    private StateBatch latest(int partition) {
        StateBatches latest = new StateBatches();
        universe.instruments().stream()
                .filter(instrument -> PARTITIONS.of(instrument.id()) == partition)
                .forEach(instrument -> latest.state(instrument.id(), 1, 1_000, 10_000 + instrument.id()));
        return latest.batch(new BatchHeader(partition, 1, stateSequences[partition], 0, 1, 1));
    }

    private void signals(int partition, Message<JsonObject> query) {
        if (signals.get(partition).observers().takes(query)) {
            observing(query);
            return;
        }
        if (List.of("members", "statuses").contains(query.body().getString("op"))) {
            Api.EngineClass low =
                    new Api.EngineClass().class_("NEW_LOW").neutral(false).symbols(List.of("S" + partition));
            Api.AnalysisEngine engine =
                    new Api.AnalysisEngine().engine("range").version("1").classes(List.of(low));
            engine.status(partition == 1 ? "failing" : "running").details(List.of());
            query.reply(JsonObject.of("node", "node-" + partition, "engines", JsonArray.of(engine.json())));
            return;
        }
        if ("explain".equals(query.body().getString("op"))) {
            Signal published = StateBatches.signal(0, 4, "NEW_LOW");
            query.reply(
                    query.body().getLong("sequence") == 4
                            ? new ExplanationDocument(published)
                                    .comparedWith(Optional.of(StateBatches.signal(0, 4, "INSIDE")))
                            : JsonObject.of());
            return;
        }
        Integer instrument = query.body().getInteger("instrument");
        List<Signal> recent = instrument == null
                ? List.of()
                : List.of(StateBatches.signal(instrument, 3, "INSIDE"), StateBatches.signal(instrument, 4, "NEW_LOW"));
        query.reply(new SignalBatch(signals.get(partition).last(0), recent));
    }

    /** Sets an action that runs once, after the next request for the universe. */
    void afterUniverseRequest(Runnable then) {
        afterUniverseRequest = then;
    }

    @Override
    public Universe universe() {
        Universe given = universe;
        Runnable then = afterUniverseRequest;
        afterUniverseRequest = () -> {};
        then.run();
        return given;
    }

    @Override
    public Future<Instrument> add(InstrumentDraft draft) {
        throw new UnsupportedOperationException("not a part of these tests");
    }

    @Override
    public Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
        throw new UnsupportedOperationException("not a part of these tests");
    }

    @Override
    public Future<Instrument> remove(String symbol) {
        Instrument removed = universe.bySymbol(symbol).orElseThrow();
        universe = StateBatches.without(universe, removed.id());
        listeners.forEach(listener -> listener.changed(new InstrumentChange.Removed(removed), universe));
        return Future.succeededFuture(removed);
    }

    @Override
    public void onChange(InstrumentListener listener) {
        listeners.add(listener);
    }

    @Override
    public Counter counter(String name, String meaning, String... tags) {
        LongAdder adder =
                counts.computeIfAbsent(String.join(" ", name, String.join("=", tags)), key -> new LongAdder());
        return new Counter() {
            @Override
            public void add(long amount) {
                adder.add(amount);
            }

            @Override
            public long count() {
                return adder.sum();
            }
        };
    }

    @Override
    public void gauge(String name, String meaning, DoubleSupplier value, String... tags) {}

    @Override
    public Hop hop(String name) {
        LongAdder adder = counts.computeIfAbsent("hop " + name, key -> new LongAdder());
        return nanos -> adder.increment();
    }

    @Override
    public FlowCounters flow() {
        return FlowCounters.NONE;
    }

    @Override
    public Health health() {
        return health;
    }
}
