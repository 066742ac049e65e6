package dev.bourse.simulator.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.replay.BookEvent;
import dev.bourse.market.replay.BookEvent.Place;
import dev.bourse.market.replay.BookEvent.Status;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ReplayFlowTest {
    private static final long START = 1_741_000_000_000_000L;
    private static final long SECOND = 1_000_000;

    private static long at(int second) {
        return START + second * SECOND;
    }

    /** The recording offers a size, or changes it. By level, the id stands for the level. */
    private static BookEvent ask(int second, long id, long price, long size) {
        return new BookEvent.Resting(at(second), 0, id, false, price, size, Place.KEPT);
    }

    private static BookEvent placed(int second, long id, long price, long size, Place place) {
        return new BookEvent.Resting(at(second), 0, id, false, price, size, place);
    }

    private static BookEvent bought(int second, long id, long price, long size) {
        return new BookEvent.Taking(at(second), 0, true, price, size, List.of(new BookEvent.Fill(id, size)), true);
    }

    private static BookEvent status(int second, Status status) {
        return new BookEvent.StatusChange(at(second), 0, status);
    }

    private record Events(List<BookEvent> all) implements MarketRecording {
        @Override
        public List<Listing> listings() {
            return List.of(new Listing("ACME", "USD", BigDecimal.ONE, BigDecimal.ONE, 100));
        }

        @Override
        public long firstTime() {
            return all.getFirst().time();
        }

        @Override
        public long lastTime() {
            return all.getLast().time();
        }

        @Override
        public int peakOrders() {
            return all.size();
        }

        @Override
        public long venueTrades() {
            return all.stream().filter(BookEvent.Taking.class::isInstance).count();
        }

        @Override
        public List<String> notes() {
            return List.of();
        }

        @Override
        public Iterator<BookEvent> events() {
            return all.iterator();
        }

        @Override
        public void close() {}
    }

    /** Carries the commands of a flow to the exchange with a delay, so that their outputs come late. */
    private static final class SlowLine extends OrderFlow implements FlowCommands {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        private final CommandWriter writer = new CommandWriter(buffer);
        private final Queue<Map.Entry<Long, byte[]>> onTheWay = new ArrayDeque<>();
        private final OrderFlow flow;
        private final long delay;
        private Consumer<byte[]> exchange = _ -> {};
        private long time;

        SlowLine(OrderFlow flow, long delay) {
            this.flow = flow;
            this.delay = delay;
        }

        @Override
        public List<FlowInstrument> instruments() {
            return flow.instruments();
        }

        @Override
        public int accounts() {
            return flow.accounts();
        }

        @Override
        public void join(FlowStart start) {
            flow.join(start);
        }

        @Override
        public long nextTime() {
            return Math.min(
                    flow.nextTime(),
                    onTheWay.isEmpty() ? NEVER : onTheWay.peek().getKey());
        }

        @Override
        public void act(long now, FlowCommands commands) {
            time = now;
            if (flow.nextTime() <= now) {
                flow.act(now, delay == 0 ? commands : this);
            } else {
                exchange.accept(onTheWay.remove().getValue());
            }
        }

        @Override
        public CommandWriter writer() {
            return writer;
        }

        @Override
        public void send(int length) {
            if (delay != NEVER) {
                onTheWay.add(Map.entry(time + delay, Arrays.copyOf(buffer.byteArray(), length)));
            }
        }

        @Override
        public void publish(Headline headline) {}
    }

    private static final class Market extends OutputObserver {
        private final ReplayFlow flow;
        private final SimulatedExchange exchange;
        private final List<String> ownFills = new ArrayList<>();

        Market(long delay, BookEvent... events) {
            this(delay, new ReplayFlow(new Events(List.of(events))));
        }

        Market(long delay, ReplayFlow flow) {
            this.flow = flow;
            SlowLine line = new SlowLine(flow, delay);
            exchange = new SimulatedExchange(line, new Events(List.of()).calendar(), START, 1);
            line.exchange = exchange::send;
            exchange.observe(flow);
            exchange.observe(this);
        }

        /** Runs until all events of a second have arrived. */
        Market after(int second) {
            exchange.runUntil(at(second) + SECOND / 2);
            return this;
        }

        void take(long price, long size) {
            send(NewOrder.of(1).price(price).quantity(size).timeInForce(TimeInForce.IOC));
        }

        void rest(Side side, long price, long size) {
            send(NewOrder.of(1).side(side).price(price).quantity(size));
        }

        private void send(NewOrder.Builder order) {
            exchange.send(order.build().command(0, exchange.ownAccount()));
        }

        String phase() {
            return exchange.view().book(1).phase().name();
        }

        Map<Long, Long> asks() {
            OrderBook book = exchange.view().book(1);
            long[] prices = new long[10];
            long[] sizes = new long[10];
            int levels = book.depth(dev.bourse.exchange.matching.Side.SELL, prices, sizes, new int[10]);
            Map<Long, Long> asks = new TreeMap<>();
            for (int level = 0; level < levels; level++) {
                asks.put(prices[level], sizes[level]);
            }
            return asks;
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            if (event.accountId() == exchange.ownAccount()) {
                ownFills.add(event.quantity() + " at " + event.price());
            }
        }
    }

    @Nested
    class InVirtualTime extends Rules {
        InVirtualTime() {
            super(0);
        }
    }

    @Nested
    class WithLateOutputs extends Rules {
        WithLateOutputs() {
            super(SECOND / 20);
        }
    }

    abstract static class Rules {
        private final long delay;

        Rules(long delay) {
            this.delay = delay;
        }

        private Market play(BookEvent... events) {
            return new Market(delay, events);
        }

        @Test
        void withoutOwnOrdersMatchingMakesTheRecordedTrades() {
            Market market = play(ask(0, 1, 100, 10), ask(0, 2, 100, 20), bought(0, 1, 100, 10), bought(0, 2, 100, 5));

            assertThat(market.after(0).asks()).isEqualTo(Map.of(100L, 15L));
            assertThat(market.flow.score()).isEqualTo(new ReplayScore(2, 2, 0, 0, 0, 0));
            assertThat(market.flow.isOver()).isTrue();
        }

        @Test
        void anOwnOrderTradesAfterTheOrdersAheadOfItAndBeforeThoseBehindIt() {
            Market market = play(ask(0, 1, 100, 10), ask(1, 2, 100, 20), bought(2, 1, 100, 10), bought(3, 2, 100, 8));
            market.after(0).rest(Side.SELL, 100, 5);

            assertThat(market.after(2).ownFills).isEmpty();
            assertThat(market.after(3).ownFills).containsExactly("5 at 100");
            assertThat(market.asks()).as("the recorded rest").isEqualTo(Map.of(100L, 12L));
            assertThat(market.flow.score()).isEqualTo(new ReplayScore(2, 1, 0, 1, 1, 0));
        }

        @Test
        void aPartialCancelKeepsThePlaceAheadOfAnOwnOrderAndAReplaceLosesIt() {
            Market market = play(
                    ask(0, 1, 100, 10),
                    ask(1, 1, 100, 6),
                    bought(1, 1, 100, 2),
                    placed(2, 1, 100, 4, Place.LAST),
                    bought(2, 1, 100, 1));
            market.after(0).rest(Side.SELL, 100, 5);

            assertThat(market.after(1).ownFills).isEmpty();
            assertThat(market.after(2).ownFills).containsExactly("1 at 100");
        }

        @Test
        void whatWasTakenOfAnOrderStaysTakenWhenItShrinksMovesOrWaits() {
            Market market = play(
                    ask(0, 1, 100, 10),
                    ask(1, 1, 100, 8),
                    placed(2, 1, 101, 8, Place.LAST),
                    placed(3, 1, 101, 8, Place.OUTSIDE),
                    placed(4, 1, 101, 8, Place.LAST),
                    ask(5, 1, 101, 2));
            market.after(0).take(100, 3);

            assertThat(market.after(1).asks()).isEqualTo(Map.of(100L, 5L));
            assertThat(market.after(2).asks()).isEqualTo(Map.of(101L, 5L));
            assertThat(market.after(3).asks()).isEmpty();
            assertThat(market.after(4).asks()).isEqualTo(Map.of(101L, 5L));
            assertThat(market.after(5).asks()).isEmpty();
        }

        @Test
        void theCancelOfAnOrderThatWasTakenChangesNothing() {
            Market market = play(ask(0, 1, 100, 10), ask(0, 2, 100, 20), ask(1, 1, 100, 0));
            market.after(0).take(100, 10);

            assertThat(market.after(1).asks()).isEqualTo(Map.of(100L, 20L));
            assertThat(market.flow.score()).isEqualTo(new ReplayScore(0, 0, 0, 0, 1, 0));
        }

        @Test
        void theTakerOfAnOrderThatWasTakenMeetsTheNextInTheQueueWhichStaysSmaller() {
            Market market = play(ask(0, 1, 100, 10), ask(0, 2, 100, 20), bought(1, 1, 100, 10), ask(2, 2, 100, 19));
            market.after(0).take(100, 7);

            assertThat(market.after(1).asks()).as("30 less 7 less 10").isEqualTo(Map.of(100L, 13L));
            assertThat(market.after(2).asks()).isEqualTo(Map.of(100L, 12L));
        }

        @Test
        void aDisplacedTakerGoesAsFarAsItsLimit() {
            List<BookEvent.Fill> fills = List.of(new BookEvent.Fill(1, 10));
            Market market = play(
                    ask(0, 1, 100, 10),
                    ask(0, 2, 101, 4),
                    ask(0, 3, 102, 20),
                    new BookEvent.Taking(at(1), 0, true, 101, 10, fills, true));
            market.after(0).take(100, 10);

            assertThat(market.after(1).asks()).isEqualTo(Map.of(102L, 20L));
        }

        @Test
        void anOwnOrderInsideTheSpreadGetsTheNextTakerAtItsOwnPrice() {
            Market market = play(ask(0, 1, 100, 10), bought(1, 1, 100, 10));
            market.after(0).rest(Side.SELL, 99, 4);

            assertThat(market.after(1).ownFills).containsExactly("4 at 99");
            assertThat(market.asks())
                    .as("the recording has no further event of it")
                    .isEmpty();
        }

        @Test
        void aRecordedOrderThatMeetsAnOwnOrderTradesWithItOnce() {
            Market market = play(ask(1, 1, 99, 10), placed(2, 1, 98, 10, Place.LAST));
            market.after(0).rest(Side.BUY, 99, 25);

            assertThat(market.after(2).ownFills).containsExactly("10 at 99");
        }

        @Test
        void aLevelGrowsBehindAnOwnOrderAndShrinksFromItsEnd() {
            Market market = play(
                    ask(0, 1, 100, 10),
                    ask(1, 1, 100, 30),
                    ask(1, 1, 100, 35),
                    ask(2, 1, 100, 12),
                    bought(3, 1, 100, 9),
                    bought(4, 1, 100, 3));
            market.after(0).rest(Side.SELL, 100, 5);

            assertThat(market.after(3).ownFills).isEmpty();
            assertThat(market.after(4).ownFills).containsExactly("2 at 100");
            assertThat(market.asks()).as("only the own order").isEqualTo(Map.of(100L, 3L));
        }

        @Test
        void anUpdateOfALevelDoesNotBringBackWhatWasTaken() {
            Market market = play(ask(0, 1, 100, 10), ask(1, 1, 100, 12), ask(2, 1, 100, 4), ask(3, 1, 100, 9));
            market.after(0).take(100, 10);

            assertThat(market.after(1).asks()).isEqualTo(Map.of(100L, 2L));
            assertThat(market.after(2).asks()).isEmpty();
            assertThat(market.after(3).asks()).as("5 are new").isEqualTo(Map.of(100L, 5L));
        }

        @Test
        void aTradeOutOfTurnLeavesTheRecordedBookAndCountsAsAnotherTrade() {
            Market market = play(ask(0, 1, 100, 10), ask(0, 2, 100, 20), bought(1, 2, 100, 5), ask(2, 2, 100, 0));

            assertThat(market.after(2).asks()).isEqualTo(Map.of(100L, 10L));
            assertThat(market.flow.score().sentence())
                    .isEqualTo("Matching reproduced 0 of the venue's 1 trades. Other trades: 1.");
        }

        @Test
        void anOrderThatIsTooLargeForTheBookRestsInParts() {
            Market market = play(ask(0, 1, 100, 5L << 40), ask(1, 1, 100, 7));

            assertThat(market.after(0).asks()).isEqualTo(Map.of(100L, 5L << 40));
            assertThat(market.after(1).asks()).isEqualTo(Map.of(100L, 7L));
        }

        @Test
        void anOrderBeforeTheOpenWaitsAndGetsOnlyWhatTheVenuesAuctionHasLeft() {
            Market market = play(
                    status(0, Status.PRE_OPEN),
                    ask(0, 1, 98, 10),
                    ask(0, 2, 100, 10),
                    new BookEvent.Resting(at(1), 0, 3, true, 99, 10, Place.OUTSIDE),
                    status(2, Status.CONTINUOUS),
                    new BookEvent.Resting(at(3), 0, 3, true, 99, 0, Place.OUTSIDE),
                    ask(3, 1, 98, 0));
            market.after(0)
                    .send(NewOrder.of(1).type(OrderType.MARKET).quantity(4).timeInForce(TimeInForce.IOC));

            assertThat(market.after(2).ownFills)
                    .as("the recorded book is still crossed")
                    .isEmpty();
            assertThat(market.after(3).ownFills).containsExactly("4 at 100");
            assertThat(market.phase()).isEqualTo("CONTINUOUS");
        }

        @Test
        void aRecordedHaltRefusesOwnOrdersAndKeepsTheRecordedQueue() {
            Market market = play(
                    ask(0, 1, 100, 10),
                    status(1, Status.HALTED),
                    ask(2, 2, 100, 20),
                    placed(2, 1, 100, 12, Place.LAST),
                    status(3, Status.CONTINUOUS),
                    bought(3, 2, 100, 5));
            market.after(1).take(100, 1);

            assertThat(market.after(2).phase()).isEqualTo("HALTED");
            assertThat(market.after(3).asks()).isEqualTo(Map.of(100L, 27L));
            assertThat(market.flow.score()).isEqualTo(new ReplayScore(1, 1, 0, 0, 0, 0));
        }

        @Test
        void aTradeAfterTheRecordedCloseIsPlayedAndTheMarketStaysClosed() {
            Market market = play(ask(0, 1, 100, 10), status(1, Status.CLOSED), bought(2, 1, 100, 4));

            assertThat(market.after(2).asks()).isEqualTo(Map.of(100L, 6L));
            assertThat(market.phase()).isEqualTo("CLOSED");
        }

        @Test
        void theRecordingDoesNotEndAnOperatorsHaltAndHasItsOwnPhaseAfterIt() {
            Market market = play(status(0, Status.PRE_OPEN), status(1, Status.CONTINUOUS), status(2, Status.CLOSED));
            SimulatedExchange exchange = market.after(0).exchange;
            exchange.send(exchange.writer().changePhase(0, 1, Phase.HALTED));

            assertThat(market.after(1).phase()).isEqualTo("HALTED");
            market.after(2);
            exchange.send(exchange.writer().changePhase(0, 1, Phase.CONTINUOUS));
            assertThat(market.after(3).phase()).isEqualTo("CLOSED");
        }

        @Test
        void aRecordedPhaseLastsOverMidnight() {
            Market market = play(status(0, Status.PRE_OPEN), ask(0, 1, 100, 10), ask(200_000, 1, 100, 0));
            market.after(0).rest(Side.BUY, 100, 4);

            assertThat(market.after(190_000).phase()).isEqualTo("PRE_OPEN");
            assertThat(market.ownFills).isEmpty();
        }

        @Test
        void aTradeForWhichTheBookWasChangedIsNotReproduced() {
            List<BookEvent.Fill> fills = List.of(new BookEvent.Fill(1, 4));
            Market market = play(ask(0, 1, 100, 10), new BookEvent.Taking(at(0), 0, true, 100, 4, fills, false));

            assertThat(market.after(0).flow.score().sentence())
                    .isEqualTo("Matching reproduced 0 of the venue's 1 trades. Replayed but not scored: 1.");
        }

        @Test
        void afterAHaltTheBookCatchesUpWithTheRecording() {
            Market market = play(ask(0, 1, 100, 10), ask(1, 2, 101, 20), bought(1, 1, 100, 4));
            SimulatedExchange exchange = market.after(0).exchange;

            exchange.send(exchange.writer().changePhase(0, 1, Phase.HALTED));
            market.after(1);
            exchange.send(exchange.writer().changePhase(0, 1, Phase.CONTINUOUS));

            assertThat(market.after(2).asks()).isEqualTo(Map.of(100L, 6L, 101L, 20L));
            assertThat(market.flow.score().refused()).isEqualTo(2);
        }
    }

    @Test
    void anOrderThatIsTakenWhileItsReplaceIsOnTheWayEndsAtTheRightSize() {
        Market market = new Market(SECOND / 20, ask(0, 1, 100, 10), placed(1, 1, 101, 10, Place.LAST));
        market.exchange.runUntil(at(1));
        market.take(100, 10);

        assertThat(market.after(1).asks()).isEmpty();
        assertThat(market.flow.score().refused()).isZero();
    }

    @Test
    void theFlowGoesOnIfTheOutputsOfATakerNeverCome() {
        Market market = new Market(OrderFlow.NEVER, ask(0, 1, 100, 10), bought(0, 1, 100, 4));

        assertThat(market.after(4).flow.isOver()).isFalse();
        assertThat(market.after(5).flow.isOver()).isTrue();
    }

    @Test
    void aFlowCanBeginWhenItJoinsAndRunFaster() {
        Events events = new Events(List.of(ask(1_000, 1, 100, 10), ask(1_020, 1, 100, 3)));
        Market market = new Market(0, ReplayFlow.fromJoining(events, 10));

        assertThat(market.after(1).asks()).isEqualTo(Map.of(100L, 10L));
        assertThat(market.after(2).asks()).isEqualTo(Map.of(100L, 3L));
    }
}
