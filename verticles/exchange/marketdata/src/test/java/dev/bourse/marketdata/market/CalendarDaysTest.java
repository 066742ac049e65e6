package dev.bourse.marketdata.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.schedule.SchedulePlanner;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.trade.DayStatistics;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Statistics and daily candles of an exchange with a trading calendar. */
class CalendarDaysTest {
    private static final TradingCalendar NEW_YORK = TradingCalendar.of(TradingCalendar.US_EQUITIES);

    private final MarketModel market =
            new MarketModel(MarketLimits.DEFAULTS.withCalendar(NEW_YORK), new MarketListener() {});
    private final ExchangeDriver core = new ExchangeDriver(16, () -> this.now, market::onOutput);
    private final CommandWriter writer = core.writer();
    private final SchedulePlanner planner = new SchedulePlanner(NEW_YORK);
    private long now = micros("2026-12-23T10:00:00Z");
    private long clientOrderId;

    @Test
    @DisplayName("Each trading day has its own statistics and one candle, and starts with the previous close")
    void days() {
        open();
        // Opening auction, continuous trading and closing auction.
        trade("2026-12-23T14:28:00Z", 100, 10);
        trade("2026-12-23T15:00:00Z", 104, 20);
        trade("2026-12-23T20:57:00Z", 102, 30);
        at("2026-12-23T21:00:00Z");
        assertThat(day()).isEqualTo(new DayStatistics.Day(100, 104, 100, 102, 0, 60, BigInteger.valueOf(6_140), 3));

        // The market closes early, so the second pair of orders does not trade.
        trade("2026-12-24T15:00:00Z", 95, 5);
        trade("2026-12-24T18:30:00Z", 95, 5);
        assertThat(day()).isEqualTo(new DayStatistics.Day(95, 95, 95, 95, 102, 5, BigInteger.valueOf(475), 1));

        // After a holiday and a weekend.
        at("2026-12-28T12:00:00Z");
        assertThat(day()).isEqualTo(new DayStatistics.Day(0, 0, 0, 95, 95, 0, BigInteger.ZERO, 0));
        trade("2026-12-28T15:00:00Z", 91, 1);

        List<Candle> candles = instrument().candles().ring(Period.DAY).between(0, Long.MAX_VALUE);
        assertThat(candles)
                .extracting(Candle::start)
                .containsExactly(
                        micros("2026-12-23T05:00:00Z"), micros("2026-12-24T05:00:00Z"), micros("2026-12-28T05:00:00Z"));
        assertThat(candles).extracting(Candle::volume).containsExactly(60L, 5L, 1L);
    }

    private void open() {
        core.send(writer.addAsset(1, 1, 2, "USD"));
        core.send(writer.addAsset(1, 2, 0, "ACME"));
        core.send(writer.addInstrument(1, 1, 2, 1, "ACME"));
        for (int account = 1; account <= 2; account++) {
            core.send(writer.openAccount(1, account));
            core.send(writer.changeKyc(1, account, Kyc.VERIFIED));
            core.send(writer.deposit(1, account, 1, 1_000_000_000, 1));
            core.send(writer.deposit(1, account, 2, 1_000_000, 2));
        }
        for (byte[] command : planner.missing(core.view().markets().getFirst(), now)) {
            core.send(command);
        }
    }

    private void trade(String time, long price, long quantity) {
        now = micros(time);
        place(1, Side.SELL, price, quantity);
        place(2, Side.BUY, price, quantity);
    }

    private void at(String time) {
        now = micros(time);
        core.send(writer.tick(1));
    }

    private void place(int account, Side side, long price, long quantity) {
        writer.place(1, account, 1, ++clientOrderId)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.DAY)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(price)
                .quantity(quantity);
        core.send(CommandWriter.PLACE);
    }

    private InstrumentMarket instrument() {
        return market.instruments().iterator().next();
    }

    private DayStatistics.Day day() {
        return instrument().day().copy();
    }

    private static long micros(String time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(time));
    }
}
