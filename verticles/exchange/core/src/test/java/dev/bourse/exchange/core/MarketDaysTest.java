package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Markets open, close and end their days when the log reaches the scheduled time. */
class MarketDaysTest {
    private static final long HOUR = 3_600_000_000L;
    private static final long DAY = 24 * HOUR;

    private final TestExchange exchange = TestExchange.open();

    /**
     * Schedules days 1 to 3. The market opens at 9, has its closing auction from 16 to 17, and ends the day at 24. Day
     * 2 is a holiday.
     */
    @BeforeEach
    void plan() {
        exchange.send(w -> w.setCalendar(0, 0, 99, "nine-to-five"));
        for (int day = 1; day <= 3; day++) {
            if (day != 2) {
                schedule(day, 9, Phase.CONTINUOUS, false);
                schedule(day, 16, Phase.CLOSING_AUCTION, false);
                schedule(day, 17, Phase.CLOSED, false);
            }
            schedule(day, 24, Phase.CLOSED, true);
        }
        exchange.phase(Phase.CLOSED);
    }

    @Test
    @DisplayName("A closing auction ends at its scheduled time, before a later command is applied")
    void theClosingAuctionEndsAtItsTime() {
        exchange.now = DAY + 16 * HOUR;
        exchange.sell(ALICE, 5, 100);
        exchange.buy(BOB, 5, 101);
        exchange.now = DAY + 17 * HOUR;
        List<String> outputs = exchange.sell(ALICE, 1, 100);
        assertThat(outputs.getFirst())
                .isEqualTo("MarketTransition time=" + (DAY + 17 * HOUR) + " marketId=0 date=1 phase=CLOSED endsDay=NO");
        assertThat(outputs).filteredOn(each -> each.startsWith("Executed ")).hasSize(2);
        assertThat(outputs.getLast()).endsWith("reason=PHASE_REFUSES_ORDERS");
    }

    @Test
    @DisplayName("After a pause, due transitions take place first and in order, and a day without trading does not end")
    void dueTransitionsTakePlaceFirstAfterAPause() {
        exchange.now = DAY + 10 * HOUR;
        exchange.place(ALICE, Side.BUY, 1, 100, order -> order.timeInForce(TimeInForce.DAY));
        exchange.now = 3 * DAY + 10 * HOUR;
        assertThat(exchange.tick().stream()
                        .map(each -> each.replaceFirst(" time=.* date=", " ")
                                .replaceFirst("Cancelled .* reason=", "Cancelled ")))
                .containsExactly(
                        "MarketTransition 1 phase=CLOSING_AUCTION endsDay=NO",
                        "PhaseChanged instrumentId=7 phase=CLOSING_AUCTION byPriceBand=NO",
                        "MarketTransition 1 phase=CLOSED endsDay=NO",
                        "AuctionUncrossed instrumentId=7 padding=[0,0,0,0] price=0 quantity=0",
                        "PhaseChanged instrumentId=7 phase=CLOSED byPriceBand=NO",
                        "OrderCancelled END_OF_DAY",
                        "MarketTransition 1 phase=CLOSED endsDay=YES",
                        "DayEnded orders=0 marketId=0 date=1",
                        "MarketTransition 2 phase=CLOSED endsDay=YES",
                        "MarketTransition 3 phase=CONTINUOUS endsDay=NO",
                        "PhaseChanged instrumentId=7 phase=CONTINUOUS byPriceBand=NO");
    }

    @Test
    @DisplayName("A transition can only be scheduled once, and a calendar can only be set once")
    void aTransitionIsScheduledOnce() {
        assertThat(reason(schedule(3, 24, Phase.CLOSED, true))).isEqualTo("TRANSITION_NOT_LATER");
        assertThat(reason(exchange.send(w -> w.setCalendar(0, 0, 99, "nine-to-five"))))
                .isEqualTo("CALENDAR_IN_USE");
        assertThat(exchange.core.view().markets()).containsExactly(new PlannedMarket(0, 99, 4 * DAY));
    }

    @Test
    @DisplayName("A halted market resumes in the phase that is now due, except for individually halted instruments")
    void aHaltedMarketResumesInTheDuePhase() {
        exchange.now = DAY + 10 * HOUR;
        exchange.tick();
        exchange.send(w -> w.setMarketHalt(0, true));
        exchange.now = DAY + 16 * HOUR;
        exchange.tick();
        assertThat(phase()).isEqualTo("HALTED");
        exchange.send(w -> w.setMarketHalt(0, false));
        assertThat(phase()).isEqualTo("CLOSING_AUCTION");

        exchange.phase(Phase.HALTED);
        exchange.send(w -> w.setMarketHalt(0, true));
        exchange.now = DAY + 17 * HOUR;
        exchange.tick();
        exchange.send(w -> w.setMarketHalt(0, false));
        assertThat(phase()).isEqualTo("HALTED");
    }

    @Test
    @DisplayName("An instrument that an operator halted stays halted until an operator resumes it")
    void anIndividuallyHaltedInstrumentStaysHalted() {
        exchange.now = DAY + 10 * HOUR;
        exchange.phase(Phase.HALTED);
        exchange.now = 3 * DAY + 10 * HOUR;
        exchange.tick();
        assertThat(phase()).isEqualTo("HALTED");
    }

    @Test
    @DisplayName("An operator can open a market on a holiday, which then ends like any other day")
    void anOperatorOpensAHoliday() {
        exchange.now = 2 * DAY + 10 * HOUR;
        exchange.tick();
        assertThat(override(DayOverride.OPEN, 0, 0).getFirst())
                .isEqualTo("DayOverridden by=0 marketId=0 date=2 action=OPEN reason=as the board decided");
        assertThat(phase()).isEqualTo("CONTINUOUS");
        exchange.now = 3 * DAY;
        assertThat(exchange.tick()).endsWith("DayEnded orders=0 marketId=0 date=2");
    }

    @Test
    @DisplayName("An operator can close a day, extend it with its auction, or declare a holiday")
    void anOperatorChangesADay() {
        exchange.now = DAY + 10 * HOUR;
        exchange.tick();
        assertThat(reason(override(DayOverride.EXTEND, 0, 7 * HOUR))).isEqualTo("INVALID_OVERRIDE");
        override(DayOverride.EXTEND, 0, HOUR);
        exchange.now = DAY + 16 * HOUR;
        exchange.tick();
        assertThat(phase()).isEqualTo("CONTINUOUS");
        exchange.now = DAY + 17 * HOUR;
        exchange.tick();
        assertThat(phase()).isEqualTo("CLOSING_AUCTION");
        override(DayOverride.CLOSE, 0, 0);
        assertThat(phase()).isEqualTo("CLOSED");
        assertThat(reason(override(DayOverride.CLOSE, 0, 0))).isEqualTo("INVALID_OVERRIDE");
        assertThat(reason(override(DayOverride.HOLIDAY, 9, 0))).isEqualTo("DATE_NOT_SCHEDULED");
        override(DayOverride.HOLIDAY, 3, 0);
        exchange.now = 3 * DAY + 10 * HOUR;
        exchange.tick();
        assertThat(phase()).isEqualTo("CLOSED");
    }

    @Test
    @DisplayName("Each market has its own trading days")
    void eachMarketHasItsOwnDays() {
        exchange.send(w -> w.setCalendar(0, 1, 7, "other"));
        exchange.send(w -> w.lengthOf(w.instrument(0, 8, TestExchange.ACME, TestExchange.USD, "ACME.B")
                .marketId(1)));
        exchange.send(w -> w.scheduleTransition(0, 1, DAY + HOUR, Phase.CONTINUOUS, 1, false));
        exchange.now = DAY + HOUR;
        exchange.tick();
        assertThat(exchange.core.view().book(8).phase().name()).isEqualTo("CONTINUOUS");
        assertThat(phase()).isEqualTo("CLOSED");
    }

    private List<String> schedule(int day, int hour, Phase phase, boolean endsDay) {
        return exchange.send(w -> w.scheduleTransition(0, 0, day * DAY + hour * HOUR, phase, day, endsDay));
    }

    private List<String> override(DayOverride action, int date, long by) {
        return exchange.send(w -> w.overrideDay(0, 0, action, date, by, "as the board decided"));
    }

    private String phase() {
        return exchange.core.view().book(ACME_USD).phase().name();
    }
}
