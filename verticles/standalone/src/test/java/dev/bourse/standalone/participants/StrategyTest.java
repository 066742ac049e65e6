package dev.bourse.standalone.participants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.standalone.participants.OrderAction.Kind;
import dev.bourse.standalone.participants.OrderAction.Place;
import dev.bourse.standalone.participants.ParticipantOrders.Open;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The actions of simulated participants. */
class StrategyTest {
    private final Stock stock = Stock.listed(1, 1).getFirst();
    private final PriceHistory history = new PriceHistory(new FairPrice(stock, 1, 0));
    private final ParticipantOrders own = new ParticipantOrders();

    @Test
    void theSameSeedListsTheSameStocksUnderDifferentSymbols() {
        List<Stock> stocks = Stock.listed(7, 100);

        assertThat(Stock.listed(7, 100)).isEqualTo(stocks).isNotEqualTo(Stock.listed(8, 100));
        assertThat(stocks.stream().map(Stock::symbol).distinct())
                .hasSize(100)
                .startsWith("AERO01")
                .endsWith("TRAN10");
        assertThat(stocks).allSatisfy(each -> assertThat(each.openingTicks()).isBetween(1_000L, 29_999L));
    }

    @Test
    void theSameSeedGivesTheSameActions() {
        for (Strategy strategy : Strategy.values()) {
            assertThat(actions(strategy, 3)).isEqualTo(actions(strategy, 3));
        }
        assertThat(actions(Strategy.NOISE, 3)).isNotEqualTo(actions(Strategy.NOISE, 4));
    }

    @Test
    void aMarketMakerQuotesAwayFromTheMiddle() {
        List<OrderAction> quotes = actions(Strategy.MARKET_MAKER, 1);

        assertThat(quotes).hasSize(200).allSatisfy(quote -> {
            Place place = (Place) quote;
            assertThat(place.kind()).isEqualTo(Kind.LIMIT);
            assertThat(place.buy()).isEqualTo(place.priceTicks() < history.middle());
            assertThat(place.priceTicks()).isNotEqualTo(history.middle());
        });
    }

    @Test
    void aMarketMakerKeepsAllLevelsNextToAMovingPrice() {
        SplittableRandom random = new SplittableRandom(1);
        for (int minute = 0; minute < 10; minute++) {
            history.advanceTo(minute * 60_000L);
            for (int turn = 0; turn < 2 * stock.levels(); turn++) {
                Strategy.MARKET_MAKER.decide(history, own, random).ifPresent(this::apply);
            }

            for (boolean buy : List.of(true, false)) {
                assertThat(own.of(stock, buy).stream()
                                .map(quote -> (quote.priceTicks() - history.middle()) * (buy ? -1 : 1)))
                        .hasSize(stock.levels())
                        .doesNotHaveDuplicates()
                        .allSatisfy(away -> assertThat(away).isBetween(0L, stock.levels() * stock.spacing()));
            }
        }
    }

    @Test
    void anInvestorLeavesLargeOrdersAtRoundPrices() {
        assertThat(actions(Strategy.INVESTOR, 1))
                .hasSize(200)
                .map(Place.class::cast)
                .allSatisfy(wall -> {
                    assertThat(wall.quantity()).isGreaterThanOrEqualTo(2_000);
                    assertThat(wall.priceTicks() % 5).isZero();
                    assertThat(wall.buy()).isEqualTo(wall.priceTicks() < history.middle());
                });
    }

    @Test
    void anOrderThatClosesBeforeItsAnswerIsNotOpen() {
        own.remove("1");
        own.put(new Open("1", stock, true, 1_000));

        assertThat(own.size()).isZero();
    }

    @Test
    void aMarketMakerWithManySharesQuotesLower() {
        List<Long> before = prices(actions(Strategy.MARKET_MAKER, 1));
        own.traded(stock, "1", true, 5_000, 0);

        List<Long> after = prices(actions(Strategy.MARKET_MAKER, 1));

        assertThat(after).hasSameSizeAs(before);
        for (int i = 0; i < before.size(); i++) {
            assertThat(after.get(i)).isLessThan(before.get(i));
        }
    }

    @Test
    void aTrendFollowerBuysARisingStockAndSellsItAfterTheTrend() {
        assertThat(Strategy.TREND_FOLLOWER.decide(history, own, new SplittableRandom(1)))
                .isEmpty();
        long price = stock.openingTicks();
        for (int i = 0; i < 10; i++) {
            history.traded(price + price / 10);
        }
        assertThat(decided(Strategy.TREND_FOLLOWER).buy()).isTrue();

        own.traded(stock, "1", true, 500, 0);
        for (int i = 0; i < 1_000; i++) {
            history.traded(price);
        }
        Place end = decided(Strategy.TREND_FOLLOWER);

        assertThat(end.buy()).isFalse();
        assertThat(end.quantity()).isLessThanOrEqualTo(500);
    }

    @Test
    void aNoiseTraderWithTooManyOpenOrdersCancelsThem() {
        for (int i = 0; i < 20; i++) {
            own.put(new Open(String.valueOf(i), stock, i % 2 == 0, 1_000));
        }

        assertThat(actions(Strategy.NOISE, 1))
                .hasSize(200)
                .allSatisfy(action -> assertThat(action).isInstanceOf(OrderAction.Cancel.class));
    }

    @Test
    void pricesInTicksAndAsTextAreTheSame() {
        assertThat(Stock.price(1_234)).isEqualTo("12.34");
        assertThat(Stock.ticks("12.34")).isEqualTo(1_234);
        assertThat(Stock.ticks("12")).isEqualTo(1_200);
    }

    private void apply(OrderAction action) {
        switch (action) {
            case Place place -> own.put(new Open("order " + own.size(), stock, place.buy(), place.priceTicks()));
            case OrderAction.Move move -> own.moved(move.order().id(), move.priceTicks());
            case OrderAction.Cancel cancel -> own.remove(cancel.order().id());
        }
    }

    private Place decided(Strategy strategy) {
        return (Place) strategy.decide(history, own, new SplittableRandom(1)).orElseThrow();
    }

    private List<OrderAction> actions(Strategy strategy, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<OrderAction> actions = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Optional<OrderAction> next = strategy.decide(history, own, random);
            next.ifPresent(actions::add);
        }
        return actions;
    }

    private static List<Long> prices(List<OrderAction> actions) {
        return actions.stream().map(action -> ((Place) action).priceTicks()).toList();
    }
}
