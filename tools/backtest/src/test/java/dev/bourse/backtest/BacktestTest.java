package dev.bourse.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The latency is 10 ms. Takers pay 10 basis points, and makers nothing. */
class BacktestTest implements BacktestListener {
    private static final Instrument ACME = new Instrument(0, "ACME", 2, 0, 1, 1, 0);
    private static final BigDecimal TEN = BigDecimal.TEN;

    private final List<String> fills = new ArrayList<>();
    private final BacktestTerms terms = new BacktestTerms(
            new BigDecimal(10_000),
            Duration.ofMillis(10),
            new BacktestTerms.Fees(TEN, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO),
            BigDecimal.ZERO,
            2,
            Duration.ofMinutes(1),
            TradingCalendar.of(TradingCalendar.CONTINUOUS));
    private FileMarket market = marketOf(ACME, 100_00);

    private FileMarket marketOf(Instrument instrument, long price) {
        return new FileMarket(
                List.of(new RecordedInstrument(
                        instrument, 0, Long.MAX_VALUE, price, price, price, true, false, new TreeMap<>())),
                terms,
                this);
    }

    @Test
    void anOrderTradesOnlyWithRegularTradesAfterItsLatencyAndUpToTheirSize() {
        trade(0, 100_00, 50);
        signal("UP", TEN);
        trade(10, 90_00, 50);
        market.tick(ACME, 11, 80_00, 50, TickFlags.VOLUME_ONLY);
        trade(11, 101_50, 4);
        trade(12, 102_50, 50);

        assertThat(fills).containsExactly("11: 4 at 101.50, fee 0.41", "12: 6 at 102.50, fee 0.62");
        assertThat(measure(Measure.NET_PROFIT)).isEqualTo("2.97");
    }

    @Test
    void anOrderTakesTheQuoteInForceAtItsArrivalOnce() {
        quote(0, 99_00, 101_00);
        signal("DOWN", TEN);
        quote(5, 98_00, 101_00);
        quote(20, 98_00, 100_00);
        trade(25, 100_00, 50);
        quote(30, 97_00, 99_00);

        assertThat(fills).containsExactly("10: -6 at 98.00, fee 0.59", "30: -4 at 97.00, fee 0.39");
    }

    @Test
    void anOldQuoteThatTradesHaveLeftBehindFillsNothing() {
        quote(0, 49_00, 50_00);
        trade(61_000, 100_00, 50);
        signal("UP", TEN);
        trade(62_000, 101_00, 50);

        assertThat(fills).containsExactly("62000: 10 at 101.00, fee 1.01");
    }

    @Test
    void aLimitOrderRestsUntilTheMarketPassesItAndTradesUntilItsCancelArrives() {
        quote(0, 99_00, 101_00);
        market.broker().place(NewOrder.of(1).price(99_00).quantity(10).build());
        trade(20, 99_00, 50);
        trade(21, 98_99, 1);
        market.broker().cancelAll();
        quote(31, 97_00, 98_00);
        trade(32, 90_00, 50);

        assertThat(fills).containsExactly("21: 1 at 99.00, fee 0.00", "31: 6 at 99.00, fee 0.00");
    }

    @Test
    void aSplitChangesThePositionAndItsTargetButNotTheEquity() {
        trade(0, 100_00, 50);
        signal("UP", TEN);
        trade(20, 100_00, 50);
        signal("DOWN", TEN);
        market.tick(ACME, 40, 1, 3, TickFlags.SPLIT);
        trade(50, 300_00, 50);

        assertThat(fills).endsWith("50: -6 at 300.00, fee 1.80");
        assertThat(measure(Measure.NET_PROFIT)).isEqualTo("-2.80");
        assertThat(measure(Measure.BUY_AND_HOLD_RETURN)).isZero();
    }

    @Test
    void aCheapCoinTradesMoreUnitsThanOneOrderOfTheBookHolds() {
        Instrument coin = new Instrument(0, "ACME", 8, 8, 1, 1, 0);
        market = marketOf(coin, 1_000);
        market.tick(coin, 0, 1_000, 0, TickFlags.TRADE);
        signal("UP", new BigDecimal(500_000_000));
        market.tick(coin, 20, 1_000, Long.MAX_VALUE / 2, TickFlags.TRADE);

        assertThat(fills).containsExactly("20: 500000000.00000000 at 0.00001000, fee 5.00");
    }

    private BigDecimal measure(Measure measure) {
        return Objects.requireNonNull(market.finish().measures().get(measure));
    }

    private void trade(long time, long price, long size) {
        market.tick(ACME, time, price, size, TickFlags.TRADE);
    }

    private void quote(long time, long bid, long ask) {
        market.tick(ACME, time, bid, 6, TickFlags.BID | TickFlags.ASK_FOLLOWS);
        market.tick(ACME, time, ask, 6, TickFlags.ASK);
    }

    private void signal(String name, BigDecimal quantity) {
        var rules = new FollowSignals(Set.of("UP"), Set.of("DOWN"), Set.of(), Optional.of(quantity), BigDecimal.ONE);
        new Backtest(market.broker(), terms, rules)
                .signal(new Signal(
                        0, "ACME", new Signal.Source("test", "1"), name, 0, new Signal.Cause(1, 0), List.of()));
    }

    @Override
    public void filled(Fill fill, BigDecimal position) {
        fills.add(fill.time() + ": " + fill.quantity() + " at " + fill.price() + ", fee " + fill.fee());
    }

    @Override
    public void valued(Valuation valuation) {
        // The test of the command compares the equity.
    }
}
