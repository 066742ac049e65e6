package dev.bourse.history.record;

import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarRecord.Kind;
import dev.bourse.market.bar.RegularHours;

/**
 * A row of the bar store. A daily bar or an action is keyed by its date in UTC, so imports need not know the calendar.
 *
 * @param time the epoch millisecond at which the key starts
 * @param until the first millisecond after the key
 * @param version when the record was received, in epoch nanoseconds, but above all earlier versions even if a clock has
 *     stepped back
 */
public record BarVersion(long time, String symbol, long until, long version, BarRecord record) {
    private static final long DAY = 86_400_000;

    /** The row of a record. SQL shows a daily bar at the open. */
    public static BarVersion of(String symbol, long version, BarRecord record, RegularHours hours) {
        if (record.kind() == Kind.INTRADAY) {
            return new BarVersion(record.start(), symbol, record.end(), version, record);
        }
        boolean atMidnight = !record.kind().isBar() && record.start() % DAY == 0;
        long date = atMidnight ? record.start() : hours.nameOf(record.time());
        RegularHours.Day first = hours.at(record.start());
        return new BarVersion(
                date,
                symbol,
                date + DAY,
                version,
                record.kind().isBar() && first.minutes() > 0 ? record.at(first.open(), record.end()) : record);
    }

    void addTo(RowBuilder rows) {
        rows.row(time * 1_000).put(symbol).put(until).put(version);
        for (int column = 0; column < BarColumns.WIDTH; column++) {
            rows.put(BarColumns.value(record, column));
        }
        rows.end();
    }
}
