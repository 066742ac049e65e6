package dev.bourse.adapter.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.adapter.data.trade.RecordedSession;
import dev.bourse.data.feed.FeedRun;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.exchange.follow.RestorableExchange;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedMaps;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The exchange feed with recorded outputs, while partitions are acquired and released. */
final class ExchangeFeedTest {
    private static final TestNode test = TestNode.alone();
    private static final RecordedSession SESSION = new RecordedSession(3_000);
    private static final Map<String, String> ALL = Map.of("data.exchange.history", "2d");

    private FeedRun run = runADayLater();
    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger faults = new AtomicInteger();
    private final AtomicLong deleted = new AtomicLong();
    /** The output that seems to be deleted in the first attempt to read it. */
    private final AtomicLong missing = new AtomicLong();
    /** For each closed connection, whether its thread was interrupted. */
    private final List<Boolean> closed = new CopyOnWriteArrayList<>();

    @AfterAll
    static void end() {
        test.close();
    }

    @AfterEach
    void stop() {
        run.stop();
    }

    /** Outputs of the session, up to 50 at a time. Fails {@code faults} times. */
    private final class Recorded implements FollowedOutputs {
        private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
        private long next;

        Recorded(long from) {
            next = from;
            opened.incrementAndGet();
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            if (next <= deleted.get() || missing.compareAndSet(next, 0)) {
                throw new OutputsPurgedException("output " + next + " is deleted");
            }
            if (faults.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                throw new IllegalStateException("connection lost");
            }
            int taken = 0;
            while (taken < 50 && next <= SESSION.outputs().size()) {
                byte[] output = SESSION.outputs().get((int) next - 1);
                buffer.wrap(output);
                consumer.onOutput(next++, buffer, 0, output.length);
                taken++;
            }
            return taken;
        }

        @Override
        public long time() {
            return RecordedSession.START * 1_000 + next;
        }

        @Override
        public String state() {
            return "reading a recorded session";
        }

        @Override
        public void close() {
            closed.add(Thread.currentThread().isInterrupted());
        }
    }

    /** The connection to the recorded session. */
    private final class RecordedSource implements FollowedOutputs.Source {
        @Override
        public FollowedOutputs open(long from) {
            return new Recorded(from);
        }

        @Override
        public ExchangeState exchangeState() {
            return SESSION.stateAfter(deleted.get());
        }
    }

    /** The feed skips trades by their age, so its clock stands a day after the session. */
    private static FeedRun runADayLater() {
        long now = TimeUnit.MILLISECONDS.toNanos(RecordedSession.START) + TimeUnit.DAYS.toNanos(1);
        return new FeedRun(test, test.node().instruments(), () -> now);
    }

    private void start(Map<String, String> settings) {
        run.start(new ExchangeFeed(read -> new RecordedSource()), settings, true);
    }

    private void acquire(Optional<FeedPosition> after, int... partitions) {
        run.onContext(() -> {
                    for (int partition : partitions) {
                        run.feed().acquire(partition, after);
                    }
                    return Future.succeededFuture();
                })
                .await();
    }

    private FeedPosition release(int partition) {
        return run.onContext(() -> run.feed().release(partition)).await();
    }

    private static int[] all() {
        return IntStream.range(0, test.node().partitions().count()).toArray();
    }

    private static int partition(String symbol) {
        Instrument instrument =
                test.node().instruments().universe().bySymbol(symbol).orElseThrow();
        return test.node().partitions().of(instrument.id());
    }

    @Test
    void theConnectionIsClosedByAThreadThatIsNotInterrupted() {
        start(ALL);
        acquire(Optional.empty(), all());
        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticks()));
        run.onContext(() -> run.feed().stop()).await();

        await().until(() -> List.copyOf(closed), equalTo(List.of(false)));
    }

    @Test
    void allTradesAreReadInOrderDespiteLostConnections() {
        faults.set(3);
        start(ALL);
        acquire(Optional.empty(), all());

        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticks()));
        await().until(() -> run.feed().failure(), equalTo(Optional.empty()));
        assertThat(opened.get()).isEqualTo(4);
    }

    @Test
    void withoutRoomTheFeedWaitsAtItsPosition() {
        run.room().set(false);
        start(ALL);
        acquire(Optional.empty(), all());
        await().until(() -> run.feed().report().ticks() > 0);
        assertThat(run.ticks()).isEmpty();
        run.room().set(true);
        run.resume();

        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticks()));
        await().until(
                        () -> run.onContext(
                                        () -> Future.succeededFuture(run.feed().position(0)))
                                .await()
                                .mark("output"),
                        equalTo((long) SESSION.outputs().size()));
    }

    @Test
    void aPartitionThatIsBehindGetsOnlyItsMissingTrades() {
        start(ALL);
        acquire(Optional.empty(), all());
        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticks()));
        List<String> before = List.copyOf(run.ticks());
        int partition = partition("S2/USD");
        assertThat(release(partition).mark("output"))
                .isEqualTo(SESSION.outputs().size());
        long behind = SESSION.outputs().size() / 2;
        acquire(Optional.of(new FeedPosition(Map.of("output", behind))), partition);
        List<String> again = new ArrayList<>(SESSION.ticksAfter(behind, "S2/USD"));
        await().until(() -> run.ticks().size(), equalTo(before.size() + again.size()));

        assertThat(run.ticks().subList(before.size(), run.ticks().size()))
                .isEqualTo(again)
                .isNotEmpty();
        assertThat(opened.get()).isEqualTo(2);
    }

    @Test
    void aLaterProcessLoadsTheListingFromTheCluster() {
        start(ALL);
        acquire(Optional.empty(), all());
        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticks()));
        run.stop();
        run = runADayLater();
        long behind = SESSION.outputs().size() * 2L / 3;
        start(ALL);
        acquire(Optional.of(new FeedPosition(Map.of("output", behind))), all());

        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticksAfter(behind, "")));
    }

    @Test
    void readingContinuesAfterDeletedOutputs() {
        SharedMaps maps = test.node().maps();
        for (MapType<Integer, ?> map : List.of(MapType.ASSETS, MapType.LISTINGS)) {
            maps.transact(() -> maps.entries(map).keySet().stream()
                            .map(id -> maps.set(map, id, null))
                            .toList())
                    .await();
        }
        long behind = SESSION.outputs().size() / 3;
        deleted.set(SESSION.outputs().size() * 2L / 3);
        start(ALL);
        acquire(Optional.of(new FeedPosition(Map.of("output", behind))), all());

        await().until(() -> List.copyOf(run.ticks()), equalTo(SESSION.ticksAfter(deleted.get(), "")));
        await().until(() -> run.feed().failure(), equalTo(Optional.empty()));
    }

    @Test
    void tradesComeFromTheArchiveAndFromEachTimelineWhetherTheFeedRunsOrStartsAgain() {
        RestorableExchange exchange = new RestorableExchange(1).trade(200);
        long fork = exchange.size();
        int common = exchange.trades().size();
        int expected = exchange.trade(200).trades().size();
        run.start(new ExchangeFeed(read -> exchange), ALL, true);
        acquire(Optional.empty(), all());
        await().until(() -> run.ticks().size(), equalTo(expected));

        int onSecond = exchange.restore(fork).trade(400).trades().size() - common;
        await().until(() -> run.ticks().size(), equalTo(expected + onSecond));

        FeedPosition position = release(0);
        run.stop();
        run = runADayLater();
        exchange.restore(fork).trade(600).purge();
        run.start(new ExchangeFeed(read -> exchange), ALL, true);
        acquire(Optional.of(position), all());
        await().until(() -> run.ticks().size(), equalTo(exchange.trades().size() - common));
    }

    /** For example if only a node that is new has answered. */
    @Test
    void noTradeIsRepeatedIfTheStateOfTheExchangeIsOlderThanThePosition() {
        missing.set(1_001);
        deleted.set(0);
        start(ALL);
        acquire(Optional.empty(), all());

        await().until(
                        () -> run.onContext(
                                        () -> Future.succeededFuture(run.feed().position(0)))
                                .await()
                                .mark("output"),
                        equalTo((long) SESSION.outputs().size()));
        assertThat(run.ticks()).isEqualTo(SESSION.ticks());
    }

    @Test
    void tradesBeforeTheConfiguredHistoryAreSkipped() {
        start(Map.of("data.exchange.history", "1h"));
        acquire(Optional.empty(), all());
        await().until(() -> run.feed().report().ticks() == SESSION.ticks().size());
        await().until(
                        () -> run.onContext(
                                        () -> Future.succeededFuture(run.feed().position(0)))
                                .await()
                                .mark("output"),
                        equalTo((long) SESSION.outputs().size()));

        assertThat(run.ticks()).isEmpty();
    }
}
