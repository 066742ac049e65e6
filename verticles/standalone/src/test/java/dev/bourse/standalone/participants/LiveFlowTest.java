package dev.bourse.standalone.participants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.replay.BookEvent;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.crowd.CrowdScenario;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** An order flow in a market with one stock, by a clock that the test moves. */
class LiveFlowTest {
    private static final long SECOND = TimeUnit.SECONDS.toMicros(1);
    private static final long HOUR = TimeUnit.HOURS.toMicros(1);
    private static final Instant START = Instant.parse("2026-03-02T15:00:00Z");
    private static final TradingCalendar ALWAYS = TradingCalendar.of(TradingCalendar.CONTINUOUS);
    private static final int STOCK = 1;
    private static final long PRICE = 2_232;

    private long now = START.getEpochSecond() * SECOND;
    private final CoreMarket market = new CoreMarket();

    @Test
    void aRecordingKeepsItsPaceAtAnySpeedAndRestsAtZero() throws InterruptedException {
        LiveFlow flow = start(offersEach(SECOND, 100), 1);

        run(flow, 10 * SECOND + SECOND / 2);
        assertThat(market.rested).hasSize(11);

        flow.speed(0);
        run(flow, 60 * SECOND);
        assertThat(market.rested).hasSize(11);

        flow.speed(10);
        run(flow, 2 * SECOND);
        assertThat(market.rested).hasSizeBetween(30, 32);
    }

    @Test
    void aRecordingWaitsForAMachineThatSleeps() throws InterruptedException {
        LiveFlow flow = start(offersEach(SECOND, 10_000), 1);
        run(flow, 2 * SECOND + SECOND / 2);

        now += HOUR;
        run(flow, SECOND);

        assertThat(market.rested).containsExactly(PRICE, PRICE + 1, PRICE + 2, PRICE + 3, PRICE + 4);
    }

    @Test
    void aBurstIsSpreadOverRoundsAndLosesNothing() throws InterruptedException {
        LiveFlow flow = start(offersEach(0, 8_000), 1);

        run(flow, SECOND);
        assertThat(market.rested).hasSizeBetween(4_000, 5_000 + LiveFlow.ROUND_COMMANDS);

        run(flow, SECOND);
        assertThat(market.rested).hasSize(8_000).isSorted();
    }

    @Test
    void afterALostCommandTheOrdersAreCancelledAndANewFlowEnters() throws InterruptedException {
        LiveFlow flow = start(offersEach(SECOND, 3), 1);
        run(flow, SECOND / 2);

        market.reachable = false;
        run(flow, 10 * SECOND);
        market.reachable = true;
        run(flow, 20 * SECOND);

        assertThat(market.rested).containsExactly(PRICE, PRICE, PRICE + 1, PRICE + 2);
        assertThat(market.openOrders()).isEqualTo(3);
    }

    @Test
    void aStartWaitsForTheFirstTradeAndLearnsWhyThereIsNone() throws InterruptedException {
        LiveFlow flow = start(crowd(), 1);
        market.reachable = false;
        flow.round();
        assertThat(flow.hasSettled()).as("after one failure").isFalse();
        assertThat(flow.failureReason()).endsWith(". Retrying");

        run(flow, 10 * SECOND);
        assertThat(List.of(flow.hasSettled(), flow.hasTraded())).containsExactly(true, false);

        market.reachable = true;
        run(flow, 60 * SECOND);
        assertThat(flow.hasTraded()).isTrue();
        assertThat(flow.failureReason()).isEmpty();
    }

    @Test
    void aStartDoesNotWaitForATradeThatNeverComes() throws InterruptedException {
        LiveFlow flow = start(offersEach(SECOND, 100), 1);
        run(flow, SECOND);
        assertThat(flow.hasSettled()).isFalse();

        run(flow, 3 * SECOND);
        assertThat(flow.hasSettled()).isTrue();
    }

    @Test
    void aFlowThatCannotKeepUpWithTheOutputsEntersAgain() throws InterruptedException {
        LiveFlow flow = start(offersEach(HOUR, 2), 1);
        run(flow, SECOND);

        byte[] output = new byte[0];
        IntStream.rangeClosed(0, LiveFlow.MAX_OUTPUTS).forEach(count -> market.reader.accept(output));
        run(flow, 5 * SECOND);

        assertThat(market.rested).containsExactly(PRICE, PRICE);
    }

    @Test
    void aSplitEndsARecordingAndCancelsItsOrders() throws InterruptedException {
        LiveFlow flow = start(offersEach(SECOND, 100), 1);
        run(flow, SECOND / 2);

        market.split();
        market.rested.clear();
        run(flow, 10 * SECOND);

        assertThat(market.rested).isEmpty();
        assertThat(market.openOrders()).isZero();
        assertThat(flow.failureReason()).contains("a split");
    }

    @Test
    void theCrowdDoesNotMakeUpForTheHourThatTheMachineHasSlept() throws InterruptedException {
        LiveFlow flow = start(crowd(), 1);
        run(flow, 60 * SECOND);
        int inAMinute = market.commands;
        assertThat(market.trades).isNotEmpty();

        now += HOUR;
        market.trades.clear();
        run(flow, 60 * SECOND);

        assertThat(market.commands - inAMinute).isLessThan(5 * inAMinute);
        assertThat(market.trades).isNotEmpty().allMatch(price -> Math.abs(price - PRICE) < PRICE / 20);
    }

    @Test
    void theCrowdTradesAtTheNewPricesAfterASplit() throws InterruptedException {
        LiveFlow flow = start(crowd(), 1);
        run(flow, 10 * SECOND);

        market.split();
        market.trades.clear();
        run(flow, 60 * SECOND);

        assertThat(market.trades).isNotEmpty().allMatch(price -> Math.abs(price - PRICE / 2) < PRICE / 40);
    }

    @Test
    void theCrowdPlacesAndMovesItsOrdersInFinerTicks() throws InterruptedException {
        LiveFlow flow = start(crowd(), 1);
        run(flow, 10 * SECOND);

        market.core.send(market.writer.setTicks(0, STOCK, 100, TickTable.EVERY_TICK));
        market.trades.clear();
        run(flow, 60 * SECOND);

        assertThat(market.trades).isNotEmpty().allMatch(price -> Math.abs(price - 100 * PRICE) < 5 * PRICE);
        assertThat(market.rejections).isSubsetOf(RejectReason.UNKNOWN_ORDER);
    }

    private static Participants crowd() {
        return new CrowdParticipants(CrowdScenario.standard(1), OptionalLong.of(7), ALWAYS, START);
    }

    /** Each offer is one tick above the one before. */
    private static Participants offersEach(long micros, int count) {
        return new RecordedParticipants(new Offers(micros, count));
    }

    private LiveFlow start(Participants participants, double speed) {
        market.open(participants);
        LiveFlow flow = new LiveFlow(participants, market, () -> now * 1_000, new PrometheusTelemetry());
        flow.speed(speed);
        return flow;
    }

    private void run(LiveFlow flow, long micros) throws InterruptedException {
        long end = now + micros;
        while (now < end) {
            long pause = flow.round();
            now = Math.min(end, now + Math.max(1, pause));
        }
    }

    private record Offers(long micros, int peakOrders) implements MarketRecording {
        @Override
        public List<Listing> listings() {
            return List.of(new Listing("ACME", "USD", new BigDecimal("0.01"), BigDecimal.ONE, PRICE));
        }

        @Override
        public long firstTime() {
            return 0;
        }

        @Override
        public long lastTime() {
            return micros * (peakOrders - 1);
        }

        @Override
        public long venueTrades() {
            return 0;
        }

        @Override
        public List<String> notes() {
            return List.of();
        }

        @Override
        public Iterator<BookEvent> events() {
            return LongStream.range(0, peakOrders)
                    .<BookEvent>mapToObj(id ->
                            new BookEvent.Resting(id * micros, 0, id, false, PRICE + id, 10, BookEvent.Place.LAST))
                    .iterator();
        }

        @Override
        public void close() {}
    }

    /** The real core, without its journal. */
    private final class CoreMarket extends OutputObserver implements FlowMarket {
        private final ExchangeDriver core = new ExchangeDriver(16, () -> now, this::onOutput);
        private final CommandWriter writer = core.writer();
        private final OutputDecoder decoder = new OutputDecoder(this);
        private final List<Long> rested = new ArrayList<>();
        private final List<Long> trades = new ArrayList<>();
        private final List<RejectReason> rejections = new ArrayList<>();
        private List<Integer> accounts = List.of();
        private Set<String> adjusted = Set.of();
        private Consumer<byte[]> reader = output -> {};
        private boolean reachable = true;
        private int commands;

        void open(Participants participants) {
            accounts = IntStream.rangeClosed(1, participants.accounts()).boxed().toList();
            core.send(writer.addAsset(0, 1, 2, "USD"));
            core.send(writer.addAsset(0, 2, 0, "ACME"));
            core.send(writer.addInstrument(0, STOCK, 2, 1, "ACME"));
            core.send(writer.setPriceBands(0, STOCK, 0, 0, PRICE));
            core.send(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
            for (int account : accounts) {
                core.send(writer.openAccount(0, account));
                core.send(writer.changeKyc(0, account, Kyc.VERIFIED));
                core.send(writer.deposit(0, account, 1, 1L << 40, "money"));
                core.send(writer.deposit(0, account, 2, 1L << 30, "shares"));
            }
        }

        void split() {
            adjusted = Set.of("ACME");
            core.send(writer.scheduleAction(0, STOCK, 0, CorporateAction.Terms.split(2, 1)));
        }

        int openOrders() {
            return core.view().book(STOCK).orderCount(Side.SELL);
        }

        private void onOutput(DirectBuffer output, int offset, int size) {
            decoder.decode(output, offset);
            byte[] copy = new byte[size];
            output.getBytes(offset, copy);
            reader.accept(copy);
        }

        @Override
        public Entry enter(Consumer<byte[]> outputs) {
            send(List.of());
            accounts.forEach(account -> core.send(writer.cancelAllOfAccount(0, account)));
            reader = outputs;
            var listed = new FlowStart.Listed(STOCK, PRICE, Phase.CONTINUOUS);
            FlowStart start = new FlowStart(now, ALWAYS, List.of(listed), accounts);
            return new Entry(start, number(), Map.of(STOCK, TickTable.EVERY_TICK), Map.of(), adjusted, List.of());
        }

        @Override
        public long send(List<byte[]> all) {
            if (!reachable) {
                throw new IllegalStateException("the exchange has no leader");
            }
            for (byte[] command : all) {
                commands++;
                core.send(command);
            }
            return number();
        }

        @Override
        public void refill() {}

        @Override
        public void publish(Headline headline) {}

        @Override
        public void onRejected(RejectedDecoder event) {
            rejections.add(event.reason());
        }

        @Override
        public void onOrderRested(OrderRestedDecoder event) {
            rested.add(event.price());
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            if (event.liquidity() == Liquidity.TAKER) {
                trades.add(event.price());
            }
        }
    }
}
