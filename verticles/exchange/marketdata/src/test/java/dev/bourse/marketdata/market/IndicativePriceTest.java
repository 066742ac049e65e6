package dev.bourse.marketdata.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example of "Holds for market buys" in {@code docs/concepts/rule-book.md}, in cents. */
class IndicativePriceTest {
    private static final MarketListener NO_LISTENER = new MarketListener() {};

    private final MarketModel market = new MarketModel(MarketLimits.DEFAULTS, NO_LISTENER);
    private final ExchangeDriver core = new ExchangeDriver(16, () -> 1_000_000, market::onOutput);
    private final CommandWriter writer = core.writer();

    @ParameterizedTest
    @CsvSource({"nothing, 1200, 50", "split, 600, 100", "ticks, 2400, 50"})
    void theIndicativePriceAllowsForAMarketBuyThatCannotPay(String change, long price, long volume) {
        collectOrders();
        if (change.equals("split")) {
            core.send(writer.scheduleAction(0, 1, 0, CorporateAction.Terms.split(2, 1)));
        } else if (change.equals("ticks")) {
            core.send(writer.setTicks(0, 1, 2, TickTable.EVERY_TICK));
        }
        MarketModel seeded = new MarketModel(MarketLimits.DEFAULTS, NO_LISTENER);
        seeded.seed(core.view().exchangeState());

        for (MarketModel each : List.of(market, seeded)) {
            assertThat(each.instruments().getFirst().auction())
                    .extracting(found -> found.price, found -> found.volume)
                    .containsExactly(price, volume);
        }
        core.send(writer.changePhase(0, 1, Phase.CONTINUOUS));
        assertThat(core.view().book(1).lastPrice()).isEqualTo(price);
    }

    private void collectOrders() {
        core.send(writer.addAsset(0, 1, 2, "USD"));
        core.send(writer.addAsset(0, 2, 0, "ACME"));
        core.send(writer.addInstrument(0, 1, 2, 1, "ACME"));
        core.send(writer.setPriceBands(0, 1, 0, 0, 1000));
        core.send(writer.changePhase(0, 1, Phase.OPENING_AUCTION));
        for (int account = 1; account <= 2; account++) {
            core.send(writer.openAccount(0, account));
            core.send(writer.changeKyc(0, account, Kyc.VERIFIED));
            core.send(writer.deposit(0, account, account, 1_000_000, "all"));
        }
        writer.place(0, 1, 1)
                .side(Side.BUY)
                .orderType(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .quantity(100);
        core.send(CommandWriter.PLACE);
        for (long limit : List.of(1100L, 1300L)) {
            writer.place(0, 2, 1)
                    .side(Side.SELL)
                    .orderType(OrderType.LIMIT)
                    .quantity(50)
                    .price(limit);
            core.send(CommandWriter.PLACE);
        }
    }
}
