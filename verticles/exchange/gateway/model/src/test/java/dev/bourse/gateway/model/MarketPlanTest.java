package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.schedule.SchedulePlanner;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The trading hours in the model are those of the exchange. */
class MarketPlanTest {
    private final ReadModel model = new ReadModel(new ReadModel.Bounds(10, 10), event -> {});
    private final ExchangeDriver core = new ExchangeDriver(16, () -> this.now, model::onOutput);
    private final CommandWriter writer = core.writer();
    private long now = micros("2026-12-23T15:00:00Z");

    @Test
    void thePlanIsThatOfTheExchangeAfterEachChangeOfAnOperator() {
        SchedulePlanner planner = new SchedulePlanner(TradingCalendar.of(TradingCalendar.US_EQUITIES));
        for (byte[] command : planner.missing(core.view().markets().getFirst(), now)) {
            core.send(command);
        }
        assertPlanned();
        override(DayOverride.EXTEND, "", 1_800_000_000L);
        override(DayOverride.HOLIDAY, "2026-12-28", 0);
        override(DayOverride.CLOSE, "", 0);
        now = micros("2026-12-24T15:00:00Z");
        override(DayOverride.CLOSE, "", 0);
        override(DayOverride.OPEN, "", 0);
    }

    private void override(DayOverride action, String date, long by) {
        int day = date.isEmpty() ? 0 : Math.toIntExact(LocalDate.parse(date).toEpochDay());
        long before = core.outputNumber();
        core.send(writer.overrideDay(1, 0, action, day, by, "a test"));
        assertThat(core.outputNumber()).isGreaterThan(before + 1);
        assertPlanned();
    }

    /** A model from the exchange's state has the same plan as one that has applied all outputs. */
    private void assertPlanned() {
        ReadModel seeded = new ReadModel(new ReadModel.Bounds(10, 10), event -> {});
        seeded.seed(core.view().exchangeState());
        assertThat(List.copyOf(model.plan().planned()))
                .isNotEmpty()
                .isEqualTo(List.copyOf(seeded.plan().planned()));
        assertThat(model.plan().phase()).isEqualTo(seeded.plan().phase());
        assertThat(model.plan().calendar())
                .isEqualTo("us-equities")
                .isEqualTo(seeded.plan().calendar());
    }

    private static long micros(String time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(time));
    }
}
