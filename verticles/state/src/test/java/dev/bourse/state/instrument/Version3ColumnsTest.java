package dev.bourse.state.instrument;

import static dev.bourse.market.message.TickFlags.BAR_CLOSE;
import static dev.bourse.market.message.TickFlags.SPLIT;
import static dev.bourse.market.message.TickFlags.TRADE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.state.bar.MarketCalendar;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

/**
 * The change of five minutes and the usual volume under data version 3. The state is saved and loaded after each tick.
 */
class Version3ColumnsTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long PERCENT = 10_000;

    private InstrumentState state = newState();

    @Test
    void theChangeCountsFromThePriceAtWhichTheMinuteFiveMinutesAgoBeganOrElseFromTheOpen() {
        tick(DAY, 100, 1, TRADE);
        tick(DAY + MINUTE, 110, 1, TRADE);
        assertThat(value(StateField.CHANGE_5M)).isEqualTo(10 * PERCENT);

        tick(DAY + 7 * MINUTE - 1, 120, 1, TRADE);
        assertThat(value(StateField.CHANGE_5M)).isEqualTo(20 * PERCENT);

        tick(DAY + 7 * MINUTE, 99, 1, TRADE);
        assertThat(value(StateField.CHANGE_5M)).isEqualTo(-10 * PERCENT);

        tick(2 * DAY - MINUTE, 198, 1, TRADE);
        assertThat(value(StateField.CHANGE_5M)).isEqualTo(100 * PERCENT);

        tick(2 * DAY, 300, 1, TRADE);
        assertThat(value(StateField.CHANGE_5M)).isZero();
    }

    @Test
    void theUsualVolumeIsThatOfEarlierDaysByTheSameTimeWithoutTheFirstDay() {
        tick(15 * HOUR, 100, 7, TRADE);
        tradeDay(1, 1_000, 9_000);
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isEqualTo(StateField.ABSENT);
        tradeDay(2, 3_000, 9_000);
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isEqualTo(120 * PERCENT);

        tick(3 * DAY + 10 * HOUR + 15 * MINUTE - 1, 100, 3_000, TRADE);
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isEqualTo(300 * PERCENT);

        tick(3 * DAY + 12 * HOUR, 100, 1_000, TRADE);
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isEqualTo(200 * PERCENT);
    }

    @Test
    void aSplitIsNeitherAMoveNorUnusualVolume() {
        tick(0, 100, 1, TRADE);
        tradeDay(1, 1_000, 9_000);
        tick(2 * DAY + 11 * HOUR, 100, 500, TRADE);

        tick(2 * DAY + 12 * HOUR, 100, 250, TRADE);
        tick(2 * DAY + 12 * HOUR + 1, 2, 1, SPLIT);
        tick(2 * DAY + 12 * HOUR + 2, 50, 500, TRADE);

        assertThat(value(StateField.CHANGE_5M)).isZero();
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isEqualTo(100 * PERCENT);
    }

    @Test
    void theVolumeOfADailyBarIsSpreadOverItsDay() {
        tick(DAY - 1, 100, 4_800, TRADE | BAR_CLOSE);
        tick(2 * DAY - 1, 100, 4_800, TRADE | BAR_CLOSE);

        tick(2 * DAY + 6 * HOUR - 1, 100, 2_400, TRADE);

        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isBetween(200 * PERCENT, 201 * PERCENT);
    }

    /** Trades in the half hours that begin at 10 and at 15 o'clock. */
    private void tradeDay(int day, long morning, long afternoon) {
        tick(day * DAY + 10 * HOUR, 100, morning, TRADE);
        tick(day * DAY + 15 * HOUR + 30 * MINUTE - 1, 100, afternoon, TRADE);
    }

    private void tick(long time, long price, long size, int flags) {
        state.useVersion(3);
        state.apply(1, state.sequence() + 1, time, price, size, flags);
        ByteSnapshot out = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        out.version("the state", 3);
        state.transfer(out);
        ByteSnapshot in = ByteSnapshot.loading(out.toByteArray(), ByteOrder.LITTLE_ENDIAN);
        in.version("the state", 3);
        state = newState();
        state.transfer(in);
    }

    private long value(StateField field) {
        long[] record = new long[StateRules.DEFAULT.layout().stride()];
        state.write(record, 0);
        return record[field.ordinal()];
    }

    private static InstrumentState newState() {
        return new InstrumentState(
                new Instrument(0, "ACME", 0, 0, 1, 1, 0),
                StateRules.DEFAULT,
                new MarketCalendar(StateRules.DEFAULT.calendar()));
    }
}
