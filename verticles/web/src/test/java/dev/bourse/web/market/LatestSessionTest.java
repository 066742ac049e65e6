package dev.bourse.web.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.web.StateBatches;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Instruments 0 and 1 have an imported daily bar of a Friday long ago. Instrument 2 last traded two months earlier. */
class LatestSessionTest {
    private static final long DAY = 86_400_000;
    private static final long SATURDAY = Instant.parse("2017-09-16T04:00:00Z").toEpochMilli();
    private static final long MONDAY = SATURDAY + 2 * DAY;
    private static final long JULY = SATURDAY - 63 * DAY;

    private final MarketView market = new MarketView();
    private final ConflatingBuffer updates = new ConflatingBuffer();
    private final SignalLog log = new SignalLog();
    private long batches;

    @BeforeEach
    void importedHistory() {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(3)), market, log);
        given(new StateBatches().state(0, 0, SATURDAY - 1, 10_100).session(DAY, SATURDAY));
        given(new StateBatches().state(1, 0, SATURDAY - 1, 9_700).session(DAY, SATURDAY));
        given(new StateBatches().state(2, 0, JULY - 1, 15_000).session(DAY, JULY));
    }

    @Test
    void theLatestImportedDateIsToday() {
        int[] slots = {2, 1, 0};
        new SlotSorter().sort(slots, market, Sort.CHANGE, true);

        assertThat(slots).containsExactly(0, 1, 2);
        assertThat(stale()).containsExactly(2);
        assertThat(MarketSummary.of(market).index()).contains(new MarketSummary.Index(99_000));
        assertThat(market.cadence().barMinutes()).isEqualTo(StateDecimals.DAILY);
    }

    @Test
    void aSplitOrAQuoteNeitherBeginsADayNorRevivesAnInstrument() {
        given(new StateBatches().state(0, 1, MONDAY, 10_100).session(DAY, SATURDAY));
        given(new StateBatches().state(2, 1, MONDAY, 15_000).session(DAY, JULY));
        assertThat(stale()).containsExactly(2);
    }

    @Test
    void aWeekendTradeLeavesFridayInTheSummary() {
        given(new StateBatches().state(0, 1, SATURDAY + 1, 10_100).beforeTheOpen());
        assertThat(MarketSummary.of(market).declining()).isOne();
    }

    @Test
    void fridayCountsUntilMondayOpensAndAgainIfMondayIsDeleted() {
        given(new StateBatches().state(0, 1, MONDAY + DAY / 4, 10_100).beforeTheOpen());
        assertThat(stale()).containsExactly(2);
        assertThat(market.cadence().barMinutes()).isZero();

        long seen = market.version();
        given(new StateBatches().state(0, 2, MONDAY + DAY / 2, 10_100));
        assertThat(stale()).containsExactly(1, 2);
        assertThat(market.version(1)).as("browsers receive the row again").isGreaterThan(seen);

        given(new StateBatches().state(0, 2, SATURDAY - 1, 10_100));
        assertThat(stale()).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "60, 1", "180, 5", "300, 5", "900, 15", "3600, 60", "14400, 60", "86400, 1440"})
    void theShortestBarsSetThePeriodAndLeaveTheDecimalsAlone(long seconds, int minutes) {
        given(new StateBatches().state(0, 1, MONDAY, 10_100).session(seconds * 1_000, SATURDAY));
        assertThat(market.cadence().barMinutes()).isEqualTo(minutes);
        assertThat(market.scale(0)).isEqualTo(new Scale(2, 0, 6));
        assertThat(market.decimal(0, RowColumn.VOLUME)).isEqualTo("10");
    }

    private void given(StateBatches states) {
        updates.live(states.numbered(++batches), 0);
        updates.drainTo(market, log);
        market.refresh(TradingCalendar.of(TradingCalendar.US_EQUITIES), 0, MONDAY + 1_000 * DAY + 1_000 * batches);
    }

    private IntStream stale() {
        return IntStream.range(0, 3).filter(market::isStale);
    }
}
