package dev.bourse.dialect.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.marketdata.candle.CandleBackfill;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StockHistoryTest {
    private static final long MINUTE = 60_000_000;
    private static final long START = Instant.parse("2025-03-07T15:00:00Z").toEpochMilli() * 1_000;

    private long now = START;
    private PublicMarketModel model = newModel();
    private final ExchangeDriver core =
            new ExchangeDriver(16, () -> now, (output, offset, length) -> model.onOutput(output, offset, length));
    private final CommandWriter writer = core.writer();

    @BeforeEach
    void open() {
        core.send(writer.addAsset(1, 1, 2, "USD"));
        core.send(writer.addAsset(1, 2, 0, "ACME"));
        core.send(writer.addInstrument(1, 1, 2, 1, "ACME"));
        core.send(writer.setPriceBands(1, 1, 0, 0, CommandWriter.KEEP));
        core.send(writer.changePhase(1, 1, Phase.CONTINUOUS));
        for (int account = 1; account <= 2; account++) {
            core.send(writer.openAccount(1, account));
            core.send(writer.changeKyc(1, account, Kyc.VERIFIED));
            core.send(writer.deposit(1, account, 1, 1_000_000_000, 1));
            core.send(writer.deposit(1, account, 2, 1_000_000, 2));
        }
    }

    @Test
    void anOrderThatSweepsTheBookLeavesOneQuote() {
        List.of(100, 101, 102).forEach(price -> place(Side.SELL, price, 5));
        now++;

        place(Side.BUY, 102, 11);

        assertThat(history().quotes())
                .extracting(StockHistory.BestPrices::ask, StockHistory.BestPrices::askSize)
                .containsExactly(tuple(100L, 5L), tuple(102L, 4L));
    }

    @Test
    void aSplitDuringTheDayConvertsOnlyTheCandlesThatItFallsInto() {
        trade(1_001, 10);
        now += 2 * MINUTE;

        core.send(writer.scheduleAction(1, 1, 0, CorporateAction.Terms.split(2, 1)));
        trade(510, 1);

        assertThat(history().candles(Period.MINUTE, 0, Long.MAX_VALUE))
                .extracting(candle -> candle.prices().high(), Candle::volume)
                .containsExactly(tuple(1_001L, 10L), tuple(510L, 1L));
        assertThat(history().candles(Period.DAY, 0, Long.MAX_VALUE))
                .extracting(candle -> candle.prices().high(), Candle::volume)
                .containsExactly(tuple(510L, 21L));
    }

    @Test
    void theHistorySurvivesARestart() {
        trade(1_000, 10);
        now++;
        place(Side.BUY, 990, 1);
        core.send(writer.changePhase(1, 1, Phase.HALTED));
        StockHistory before = history();
        ByteSnapshot saved = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        model.transfer(saved);

        model = newModel();
        model.transfer(ByteSnapshot.loading(saved.toByteArray(), ByteOrder.LITTLE_ENDIAN));

        assertThat(history().quotes()).isNotEmpty().containsExactlyElementsOf(before.quotes());
        assertThat(history().statuses()).hasSize(1).containsExactlyElementsOf(before.statuses());
        assertThat(history().candles(Period.DAY, 0, Long.MAX_VALUE))
                .hasSize(1)
                .isEqualTo(before.candles(Period.DAY, 0, Long.MAX_VALUE));
    }

    private static PublicMarketModel newModel() {
        return new PublicMarketModel(TradingCalendar.of(TradingCalendar.US_EQUITIES), CandleBackfill.NONE);
    }

    private StockHistory history() {
        return model.market().stock("ACME").orElseThrow().history();
    }

    private void trade(long price, long lots) {
        place(Side.BUY, price, lots);
        place(Side.SELL, price, lots);
    }

    private void place(Side side, long price, long lots) {
        writer.place(1, side.value() + 1, 1)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .price(price)
                .quantity(lots);
        core.send(CommandWriter.PLACE);
    }
}
