package dev.bourse.exchange.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.core.PlannedMarket;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SchedulePlannerTest {
    private final ExchangeCore core = new ExchangeCore(16);
    private final SchedulePlanner planner = new SchedulePlanner(TradingCalendar.of(TradingCalendar.US_EQUITIES));
    private final MessageText text = new MessageText();

    @Test
    @DisplayName("A new exchange starts in the current phase and is scheduled a month ahead")
    void schedulesANewExchange() {
        List<String> outputs = plan(planner, "2026-12-18T17:00:00Z");
        assertThat(outputs.get(0)).endsWith("marketId=0 name=us-equities");
        assertThat(outputs.get(2))
                .contains(" date=20805 phase=CONTINUOUS endsDay=NO")
                .startsWith("MarketTransition ");
        assertThat(LocalDate.ofEpochDay(20_805)).isEqualTo(LocalDate.of(2026, 12, 18));
        assertThat(core.view().markets().getFirst().plannedUntil()).isEqualTo(micros("2027-01-17T05:00:00Z"));
        assertThat(plan(planner, "2026-12-18T18:00:00Z")).isEmpty();
    }

    @Test
    @DisplayName("After an outage longer than the schedule, all missed transitions happen once and in order")
    void catchesUpAfterAnOutage() {
        plan(planner, "2026-12-18T17:00:00Z");
        List<String> missed = plan(planner, "2027-02-01T12:00:00Z");
        assertThat(missed)
                .filteredOn(each -> each.contains("MarketTransition"))
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(core.view().markets().getFirst().plannedUntil()).isGreaterThan(micros("2027-03-02T00:00:00Z"));
    }

    @Test
    @DisplayName("Another calendar replaces the schedule")
    void replacesTheSchedule() {
        plan(planner, "2026-12-18T17:00:00Z");
        plan(new SchedulePlanner(TradingCalendar.of(TradingCalendar.CONTINUOUS)), "2026-12-18T18:00:00Z");
        assertThat(core.view().nextMoment()).isEqualTo(micros("2026-12-19T00:00:00Z"));
    }

    private List<String> plan(SchedulePlanner by, String time) {
        List<String> outputs = new ArrayList<>();
        PlannedMarket market = core.view().markets().getFirst();
        for (byte[] command : by.missing(market, micros(time))) {
            core.apply(
                    new UnsafeBuffer(command),
                    0,
                    command.length,
                    micros(time),
                    (buffer, offset, length) -> outputs.add(
                            text.text(buffer, offset).replaceFirst(" outputNumber=.* correlationId=-?\\d+", "")));
        }
        assertThat(outputs).noneMatch(each -> each.startsWith("Rejected"));
        return outputs;
    }

    private static long micros(String time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(time));
    }
}
