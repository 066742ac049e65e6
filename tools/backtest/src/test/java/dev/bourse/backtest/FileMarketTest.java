package dev.bourse.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The account has 10,000 and pays no fees. Each test begins after a daily bar at 100. */
class FileMarketTest implements BacktestListener {
    private static final Instrument ACME = new Instrument(0, "ACME", 0, 0, 1, 1, 0);
    private static final Instrument OTHER = new Instrument(1, "OTHER", 0, 0, 1, 1, 0);
    private static final long NEVER = Long.MAX_VALUE;
    private static final ClosedBar FLAT = new ClosedBar(100, 100, 100, 100, 1_000);
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final BacktestTerms TERMS = terms("0", "0");

    private final List<Fill> fills = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final TreeMap<Long, BigDecimal> dividends = new TreeMap<>();
    private long time;
    private long end = NEVER;
    private FileMarket market = begin(TERMS, 1);

    private static BacktestTerms terms(String feePerUnit, String minimumFee) {
        return new BacktestTerms(
                new BigDecimal(10_000),
                Duration.ofMillis(10),
                new BacktestTerms.Fees(
                        BigDecimal.ZERO, BigDecimal.ZERO, new BigDecimal(feePerUnit), new BigDecimal(minimumFee)),
                BigDecimal.ZERO,
                2,
                Duration.ofDays(1),
                TradingCalendar.of(TradingCalendar.CONTINUOUS));
    }

    private static BacktestTerms leveraged(BacktestTerms terms, int leverage) {
        var contract = new ContractTerms(BigDecimal.ONE, new BigDecimal(leverage), ContractTerms.SHARE.rate());
        return terms.with(Map.of("ACME", contract, "OTHER", contract), Optional.empty(), 0);
    }

    private FileMarket begin(BacktestTerms terms, long lowest) {
        time = 0;
        market = new FileMarket(
                List.of(
                        new RecordedInstrument(ACME, 0, end, 100, lowest, 200, true, false, dividends),
                        new RecordedInstrument(OTHER, 0, NEVER, 100, 1, 200, true, false, new TreeMap<>())),
                terms,
                this);
        bar(100, 100, 100, 100);
        return market;
    }

    @Test
    void allFillsOfABarShareItsVolume() {
        place(atMarket(Side.BUY, 30));
        place(limit(Side.BUY, 30, 95));
        bar(101, 102, 90, 100, 40);
        bar(99, 99, 90, 99, 0);
        bar(98, 99, 94, 99, 1_000);

        assertThat(events).containsExactly("1: 30 at 101", "2: 10 at 95", "2: 20 at 95");
    }

    @Test
    void aTradeOfNoSharesAnAskOfZeroAndACrossedQuoteFillNothing() {
        trade(100, 5);
        place(atMarket(Side.BUY, 10));
        trade(90, 0);
        for (long ask : new long[] {0, 1, 101}) {
            time += 1_000;
            market.tick(ACME, time, 99, 500, TickFlags.BID | TickFlags.ASK_FOLLOWS);
            market.tick(ACME, time, ask, 500, TickFlags.ASK);
        }

        assertThat(events).containsExactly("1: 10 at 101");
    }

    @Test
    void aLimitNeedsAPriceBeyondItAndGetsTheOpenAfterAGap() {
        place(limit(Side.BUY, 10, 95));
        bar(100, 101, 95, 100);
        bar(90, 92, 88, 91);

        assertThat(events).containsExactly("1: 10 at 90");
    }

    @Test
    void aStopTradesAtItsPriceWithinABarAndAtTheOpenAfterAGap() {
        place(stop(Side.SELL, 10, 95));
        place(stop(Side.SELL, 10, 85));
        bar(100, 101, 90, 92);
        bar(80, 82, 78, 81);

        assertThat(events).containsExactly("1: -10 at 95", "2: -10 at 80");
    }

    @Test
    void aBarWithBothExitsOfABracketTakesTheLoss() {
        for (long close : new long[] {85, 115}) {
            begin(TERMS, 1);
            place(bracket(atMarket(Side.BUY, 10), 110, 90));
            bar(100, 120, 80, close);
        }

        assertThat(events).containsExactly("1: 10 at 100", "2: -10 at 90", "1: 10 at 100", "2: -10 at 90");
    }

    @Test
    void theBracketOfAShortSaleTakesTheLossOfABarWithBothExitsAndOtherwiseItsProfit() {
        for (long high : new long[] {120, 105}) {
            begin(TERMS, 1);
            place(bracket(atMarket(Side.SELL, 10), 90, 110));
            bar(100, high, 80, 100);
        }

        assertThat(events).containsExactly("1: -10 at 100", "2: 10 at 110", "1: -10 at 100", "2: 10 at 90");
    }

    @Test
    void theExitOfAShortSaleIsForWhatIsOwedAndStopsAfterAGap() {
        place(atMarket(Side.BUY, 4));
        bar(100, 100, 100, 100);
        place(bracket(limit(Side.SELL, 10, 101), 0, 110));
        bar(100, 100, 100, 100);
        bar(112, 112, 112, 112);

        assertThat(events).containsExactly("1: 4 at 100", "2: -10 at 112", "3: 6 at 112");
    }

    @Test
    void anExitShrinksWithItsPositionAndNeverSellsMore() {
        place(bracket(atMarket(Side.BUY, 10), 110, 90));
        bar(100, 100, 100, 100);
        place(atMarket(Side.SELL, 3));
        place(limit(Side.SELL, 5, 109));
        bar(100, 100, 100, 100);
        bar(120, 120, 120, 120);
        bar(80, 80, 80, 80);

        assertThat(events).containsExactly("1: 10 at 100", "3: -3 at 100", "4: -5 at 120", "2: -2 at 120");
    }

    @Test
    void anEntryWithinABarTakesNoProfitThatMayHaveComeBeforeIt() {
        place(bracket(limit(Side.BUY, 10, 95), 105, 80));
        bar(100, 110, 90, 101);
        assertThat(events).containsExactly("1: 10 at 95");

        bar(101, 110, 100, 101);
        assertThat(events).endsWith("2: -10 at 105");
    }

    @Test
    void anEntryThatAddsToAPositionTakesItsProfitOnlyOnTheWayToTheClose() {
        for (long close : new long[] {92, 108}) {
            begin(TERMS, 1);
            place(atMarket(Side.BUY, 1));
            place(bracket(limit(Side.BUY, 10, 95), 105, 80));
            bar(100, 110, 90, close);
            bar(70, 70, 70, 70);
        }

        assertThat(events)
                .containsExactly(
                        "1: 1 at 100", "2: 10 at 95", "3: -10 at 70", "1: 1 at 100", "2: 10 at 95", "3: -10 at 105");
    }

    @Test
    void aShortEntryTakesNoProfitThatMayHaveComeBeforeItAlthoughABuyWaits() {
        place(bracket(limit(Side.SELL, 10, 105), 95, 130));
        place(limit(Side.BUY, 10, 50));
        bar(100, 110, 90, 108);
        assertThat(events).containsExactly("1: -10 at 105");

        bar(108, 108, 90, 100);
        assertThat(events).contains("3: 10 at 95");
    }

    @Test
    void aStopLegTriggersWhileItsLimitWaitsForMoreVolume() {
        trade(100, 1);
        place(limit(Side.SELL, 10, 99).set(OrderField.OCO_STOP_PRICE, 95));
        trade(100, 4);
        trade(90, 100);
        trade(90, 100);

        assertThat(events).containsExactly("1: -4 at 100", "1: -6 at 90");
    }

    @Test
    void aBreakoutIsStoppedOutBeforeItsProfit() {
        place(bracket(stop(Side.BUY, 10, 105).type(OrderType.STOP_LIMIT).price(108), 115, 95));
        bar(100, 120, 90, 118);

        assertThat(events).containsExactly("1: 10 at 105", "2: -10 at 95");
    }

    @Test
    void aTrailingStopFollowsTheHighs() {
        place(atMarket(Side.BUY, 10));
        place(stop(Side.SELL, 10, 0).set(OrderField.TRAILING_DISTANCE, 10));
        bar(100, 120, 95, 118);
        bar(118, 119, 100, 101);

        assertThat(events).containsExactly("1: 10 at 100", "2: -10 at 110");
    }

    @Test
    void aStopLossLeavesAnOwnBidFarBelowAlone() {
        place(limit(Side.BUY, 10, 50));
        place(stop(Side.SELL, 10, 95));
        bar(100, 100, 90, 90);
        bar(60, 60, 40, 45);

        assertThat(events).containsExactly("2: -10 at 95", "1: 10 at 50");
    }

    @Test
    void ordersEndByTheirTimeInForce() {
        place(limit(Side.BUY, 10, 90).timeInForce(TimeInForce.DAY));
        place(limit(Side.BUY, 20, 100).timeInForce(TimeInForce.FOK));
        place(limit(Side.BUY, 20, 100).timeInForce(TimeInForce.IOC));
        place(limit(Side.BUY, 10, 101).set(OrderField.POST_ONLY, 1));
        place(limit(Side.BUY, 10, 90).timeInForce(TimeInForce.GFA));
        bar(100, 100, 95, 100, 15);
        place(atMarket(Side.SELL, 5).timeInForce(TimeInForce.CLS));
        place(atMarket(Side.SELL, 5).timeInForce(TimeInForce.OPG));
        bar(99, 100, 80, 97);

        assertThat(events)
                .containsExactly(
                        "4: would-trade",
                        "5: phase-refuses-order-type",
                        "2: cannot-fill",
                        "3: 15 at 100",
                        "3: unfilled",
                        "1: expired",
                        "7: -5 at 99",
                        "6: -5 at 97");
    }

    @Test
    void aReplaceChangesTheOrderAndALateCancelIsRefused() {
        long number = place(limit(Side.BUY, 10, 90).set(OrderField.DISPLAY_QUANTITY, 10));
        bar(100, 100, 95, 100);
        market.broker().replace(number, 120, 20, 0, OrderChange.NONE);
        bar(103, 104, 100, 100);
        market.broker().cancel(number);
        bar(100, 100, 100, 100);

        assertThat(events).containsExactly("1: 20 at 103", "1: unknown-order");
        assertThat(market.broker().openOrders()).isEmpty();
    }

    @Test
    void theRestOfALimitThroughTheMarketPaysOnlyPricesThatHaveTraded() {
        trade(100, 50);
        place(limit(Side.BUY, 10, 150));
        place(stop(Side.BUY, 10, 105).type(OrderType.STOP_LIMIT).price(150));
        trade(101, 4);
        trade(102, 50);
        trade(106, 50);
        trade(107, 3);
        trade(108, 50);

        assertThat(events).containsExactly("1: 4 at 101", "1: 6 at 102", "2: 3 at 107", "2: 7 at 108");
    }

    @Test
    void openOrdersUseUpTheCreditAndATargetTakesWhatIsLeft() {
        place(NewOrder.of(2).price(50).quantity(100));
        bar(100, 100, 100, 100);
        place(limit(Side.BUY, 60, 90));
        bar(100, 100, 100, 100);
        market.broker().target(1, 100);
        bar(125, 125, 125, 125);

        assertThat(events).containsExactly("2: insufficient-margin", "3: 40 at 125");
        assertThat(market.finish().warnings()).hasSize(2);
    }

    @Test
    void aSaleAtTheOpenPaysForAPurchaseOfAnotherInstrument() {
        market.broker().target(2, 100);
        bar(100, 100, 100, 100);
        place(atMarket(Side.BUY, 100));
        market.broker().target(2, 0);
        bar(100, 100, 100, 100);

        assertThat(events).containsExactly("1: 100 at 100", "3: -100 at 100", "2: 100 at 100");
    }

    @Test
    void aRuinedAccountIsClosedAtTheExtremeAndGetsNoFurtherCredit() {
        market.broker().target(1, -100);
        bar(100, 210, 100, 100);
        place(atMarket(Side.SELL, 1));
        bar(100, 100, 10, 10);

        assertThat(events).containsExactly("1: -100 at 100", "2: 100 at 210", "3: insufficient-margin");
        assertThat(market.finish().warnings().getFirst()).startsWith("The account was wiped out on 1970-01-02");
    }

    @Test
    void aLiquidationSellsWhatTheMarginNeedsInOneOrderWhateverTheVolume() {
        begin(leveraged(terms("0", "20"), 5), 1);
        market.broker().target(1, 400);
        bar(100, 100, 100, 100);
        bar(100, 100, 80, 100, 5);

        assertThat(events).containsExactly("1: 400 at 100", "2: -153 at 80");
        assertThat(fills.getLast().kind()).isEqualTo(FillKind.LIQUIDATION);
    }

    @Test
    void extremesOfDifferentInstrumentsCoincideOnlyInTheWorstCase() {
        for (long other : new long[] {-450, 450}) {
            begin(leveraged(TERMS, 10), 1);
            market.broker().target(1, 450);
            market.broker().target(2, other);
            ClosedBar wide = new ClosedBar(100, 110, 90, 100, 1_000);
            bars(wide, wide);

            Map<Measure, BigDecimal> measures = market.finish().measures();
            assertThat(measures.get(Measure.MAX_DRAWDOWN)).isZero();
            assertThat(measures.get(Measure.WORST_CASE_DRAWDOWN)).isEqualTo("0.947368");
            assertThat(fills).extracting(Fill::kind).containsOnly(FillKind.TAKER);
        }
    }

    @Test
    void aWickThatNoOtherPositionCanOffsetRuinsTheAccountAndSellsNothingAtItsHigh() {
        begin(leveraged(TERMS, 5), 1);
        market.broker().target(1, 400);
        market.broker().target(2, 50);
        bars(new ClosedBar(100, 100, 70, 100, 1_000), new ClosedBar(100, 110, 90, 101, 1_000));

        assertThat(events).endsWith("3: -400 at 70", "4: -50 at 101");
    }

    @Test
    void valuingAPositionAtItsHighNeitherTrailsNorTriggersItsStops() {
        begin(leveraged(TERMS, 10), 1);
        market.broker().target(1, 300);
        market.broker().target(2, 300);
        bar(100, 100, 100, 100);
        place(NewOrder.of(2).side(Side.SELL).type(OrderType.STOP).quantity(300).set(OrderField.TRAILING_DISTANCE, 10));
        place(NewOrder.of(2).type(OrderType.STOP_LIMIT).quantity(1).price(130).set(OrderField.STOP_PRICE, 115));
        place(stop(Side.SELL, 300, 95));
        ClosedBar wide = new ClosedBar(100, 120, 85, 100, 1_000);
        bars(wide, wide);

        assertThat(events).endsWith("5: -300 at 95", "3: -300 at 90", "4: 1 at 115");
    }

    @Test
    void aHedgeThatMovesAsOneIsNotLiquidatedAndKeepsItsOrders() {
        begin(leveraged(TERMS, 5), 1);
        market.broker().target(1, 200);
        market.broker().target(2, -200);
        place(limit(Side.BUY, 1, 10));
        bar(100, 100, 100, 100);
        bars(new ClosedBar(40, 40, 40, 40, 1_000), new ClosedBar(40, 40, 40, 40, 1_000));

        assertThat(events).containsExactly("1: 200 at 100", "2: -200 at 100");
    }

    @Test
    void aStopTrailsTheHighBeforeItMeetsTheLow() {
        place(atMarket(Side.BUY, 100));
        place(stop(Side.SELL, 100, 0).set(OrderField.TRAILING_DISTANCE, 10));
        bar(100, 120, 95, 118);

        assertThat(events).containsExactly("1: 100 at 100", "2: -100 at 110");
    }

    @Test
    void exitsAndTheOrdersOfTheEveningBeforeFollowAReverseSplit() {
        place(bracket(atMarket(Side.BUY, 31), 150, 90));
        bar(100, 100, 100, 100);
        place(stop(Side.BUY, 30, 102).price(105).type(OrderType.STOP_LIMIT));
        place(atMarket(Side.BUY, 9));
        market.tick(ACME, time, 333_333, 1_000_000, TickFlags.SPLIT);
        bar(300, 310, 200, 200);

        assertThat(events).containsExactly("1: 31 at 100", "4: 3 at 300", "2: -10 at 270", "3: 10 at 306");
        assertThat(market.finish().measures().get(Measure.NET_PROFIT)).isEqualTo("-1660.00");
    }

    @Test
    void aDividendDoesNotTriggerAStopLoss() {
        dividends.put(2 * DAY, BigDecimal.TEN);
        begin(TERMS, 1);
        place(bracket(atMarket(Side.BUY, 10), 0, 95_00));
        bar(100, 100, 100, 100);
        bar(90, 90, 90, 90);
        bar(90, 90, 80, 80);

        assertThat(events).containsExactly("1: 10 at 100.00", "2: -10 at 85.00");
    }

    @Test
    void anOrderThatTakesSeveralPricesPaysTheMinimumOnce() {
        begin(terms("0.005", "1"), 1);
        place(atMarket(Side.BUY, 10));
        bar(100, 100, 100, 100, 4);
        bar(100, 100, 100, 100);

        assertThat(fills).extracting(fill -> fill.fee().toString()).containsExactly("1.00", "0.00");
    }

    @Test
    void anInstrumentThatEndsIsSettledAndTakesNoFurtherOrder() {
        end = 2 * DAY;
        begin(TERMS, 1);
        place(bracket(atMarket(Side.SELL, 10), 0, 150));
        bar(100, 100, 90, 90);
        place(atMarket(Side.BUY, 1));
        bar(50, 50, 50, 50);

        assertThat(events).containsExactly("1: -10 at 100", "2: instrument", "4: 10 at 90", "3: instrument-delisted");
    }

    @Test
    void aShortOptionThatExpiresWorthlessKeepsItsPremium() {
        var put = new ContractTerms(
                BigDecimal.TEN,
                BigDecimal.ONE,
                ContractTerms.SHARE.rate(),
                Optional.empty(),
                Optional.of(LocalDate.EPOCH.plusDays(1)),
                Optional.of(new ContractTerms.Strike("OTHER", false, new BigDecimal(90))));
        begin(TERMS.with(Map.of("ACME", put), Optional.empty(), 0), 1);
        market.broker().target(1, -5);
        bar(100, 100, 100, 100);

        assertThat(market.finish().measures().get(Measure.NET_PROFIT)).isEqualTo("5000.00");
        assertThat(market.broker().core().portfolio().equity(Portfolio.Prices.WORST))
                .isEqualTo(15_000_00);
    }

    @Test
    void aShortPositionOwesTheDividendAndABuyerOnThatDayGetsNone() {
        dividends.put(2 * DAY, BigDecimal.TEN);
        begin(TERMS, 1);
        market.broker().target(1, -10);
        bar(100, 100, 100, 100);
        market.broker().target(1, 50);
        bar(90, 90, 90, 90);

        BacktestResult result = market.finish();
        assertThat(result.measures().get(Measure.DIVIDENDS)).isEqualTo("-100.00");
        assertThat(result.measures().get(Measure.NET_PROFIT)).isZero();
        assertThat(result.measures().get(Measure.MAX_DRAWDOWN)).isZero();
        assertThat(result.measures().get(Measure.BUY_AND_HOLD_RETURN)).isZero();
    }

    @Test
    void aFutureInAnotherCurrencyTradesBelowZero() {
        var future = new ContractTerms(BigDecimal.TWO, BigDecimal.TEN, new ContractTerms.QuotedRate("OTHER", true));
        begin(TERMS.with(Map.of("ACME", future), Optional.empty(), 0), -40);
        place(bracket(limit(Side.BUY, 100, -10), 0, -30));
        bar(5, 5, -40, -37);

        assertThat(events).containsExactly("1: 100 at -10", "2: -100 at -30");
        assertThat(market.finish().measures().get(Measure.NET_PROFIT)).isEqualTo("-40.00");
    }

    @Test
    void pricesAndSizesWithEightDecimalsFitTheCore() {
        Instrument coin = new Instrument(0, "COIN", 8, 8, 1, 1, 0);
        long price = 60_000_12109375L;
        market = new FileMarket(
                List.of(new RecordedInstrument(coin, 0, NEVER, price, price, price, false, false, new TreeMap<>())),
                TERMS,
                this);
        market.tick(coin, 0, price, 0, TickFlags.TRADE);
        BigDecimal lot = market.broker().instruments().getFirst().lot();
        market.broker().target(1, new BigDecimal("0.123456").divide(lot).longValueExact());
        market.tick(coin, 20, price, 0, TickFlags.TRADE);

        assertThat(events).containsExactly("1: 0.12345600 at 60000.12100000");
    }

    @Test
    void anyOrdersTradeOnlyWithinTheRangeAndTheVolumeOfTheirBar() {
        Random random = new Random(3);
        begin(TERMS.with(Map.of("ACME", future()), Optional.empty(), 0), 1);
        long close = 100;
        long all = 0;
        for (int day = 0; day < 3_000; day++) {
            for (int orders = random.nextInt(4); orders > 0; orders--) {
                place(anyOrder(random, close));
            }
            if (day % 7 == 0) {
                market.broker().target(1, 0);
            }
            long open = Math.clamp(close + random.nextInt(-6, 7), 60, 140);
            close = open + random.nextInt(-6, 7);
            long high = Math.max(open, close) + random.nextInt(6);
            long low = Math.min(open, close) - random.nextInt(6);
            long volume = random.nextInt(30);
            fills.clear();
            bar(open, high, low, close, volume);

            assertThat(fills)
                    .allMatch(fill ->
                            fill.price().longValue() >= low && fill.price().longValue() <= high);
            assertThat(fills.stream()
                            .mapToLong(fill -> fill.quantity().abs().longValue())
                            .sum())
                    .isLessThanOrEqualTo(volume);
            all += fills.size();
            market.broker().core().tellPrices();
            assertThat(market.broker().account().equity().movePointRight(2).longValue())
                    .isEqualTo(market.broker().core().portfolio().equity(Portfolio.Prices.PRESENT));
        }
        assertThat(all).isGreaterThan(1_000);
    }

    private static ContractTerms future() {
        return new ContractTerms(new BigDecimal("0.01"), BigDecimal.TEN, ContractTerms.SHARE.rate());
    }

    private static NewOrder.Builder anyOrder(Random random, long last) {
        Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        long sign = side == Side.BUY ? 1 : -1;
        long lots = random.nextInt(1, 10);
        long away = last + sign * random.nextInt(1, 8);
        long price = last + random.nextInt(-8, 9);
        return switch (random.nextInt(7)) {
            case 0 -> atMarket(side, lots);
            case 1 -> limit(side, lots, price).set(OrderField.DISPLAY_QUANTITY, 1);
            case 2 -> stop(side, lots, away).type(OrderType.STOP_LIMIT).price(away + 30 * sign);
            case 3 -> stop(Side.SELL, lots, 0).set(OrderField.TRAILING_BPS, 400);
            case 4 -> bracket(limit(Side.BUY, lots, price), price + 3, price - 3);
            case 5 -> limit(Side.SELL, lots, last + 4).set(OrderField.OCO_STOP_PRICE, last - 4);
            default -> limit(side, lots, price).timeInForce(TimeInForce.DAY);
        };
    }

    private static NewOrder.Builder atMarket(Side side, long lots) {
        return NewOrder.of(1)
                .side(side)
                .type(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .quantity(lots);
    }

    private static NewOrder.Builder limit(Side side, long lots, long price) {
        return NewOrder.of(1).side(side).quantity(lots).price(price);
    }

    private static NewOrder.Builder stop(Side side, long lots, long stop) {
        return NewOrder.of(1).side(side).type(OrderType.STOP).quantity(lots).set(OrderField.STOP_PRICE, stop);
    }

    private static NewOrder.Builder bracket(NewOrder.Builder entry, long profit, long loss) {
        return entry.set(OrderField.TAKE_PROFIT_PRICE, profit).set(OrderField.STOP_LOSS_PRICE, loss);
    }

    private long place(NewOrder.Builder order) {
        NewOrder plain = order.build();
        return market.broker()
                .place(order.set(OrderField.SELL_SHORT, plain.isBuy() ? 0 : 1).build());
    }

    private void trade(long price, long size) {
        time += 1_000;
        market.tick(ACME, time, price, size, TickFlags.TRADE);
    }

    private void bar(long open, long high, long low, long close) {
        bar(open, high, low, close, 1_000);
    }

    /** The other instrument stays at 100. */
    private void bar(long open, long high, long low, long close, long volume) {
        bars(new ClosedBar(open, high, low, close, volume), FLAT);
    }

    private void bars(ClosedBar acme, ClosedBar other) {
        market.barOpens(ACME, time, time + DAY, acme.open(), acme.volume());
        market.barOpens(OTHER, time, time + DAY, other.open(), other.volume());
        time += DAY;
        market.barCloses(ACME, time - 1, acme);
        market.barCloses(OTHER, time - 1, other);
        market.advance(time - 1);
    }

    @Override
    public void filled(Fill fill, BigDecimal position) {
        fills.add(fill);
        events.add(fill.order() + ": " + fill.quantity() + " at " + fill.price());
    }

    @Override
    public void ordered(OrderStatus status) {
        if (!status.reason().isEmpty()) {
            events.add(status.number() + ": " + status.reason());
        }
    }

    @Override
    public void valued(Valuation valuation) {
        // The test of the command compares the equity.
    }
}
