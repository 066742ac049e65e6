package dev.bourse.files.layout;

import dev.bourse.files.format.Digits;
import dev.bourse.files.format.Times;
import dev.bourse.files.layout.ReadHints.DateOrder;
import dev.bourse.files.layout.ReadHints.Unit;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.RegularHours;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the time of rows as nanoseconds since 1970. It remembers the last date, zone and second, so most rows need only
 * their time of day parsed. Used by one thread.
 */
final class TimeText {
    private static final long SECOND = 1_000_000_000;
    private static final long DAY_SECONDS = 86_400;
    private static final long END = Times.END * FileTick.MILLI;

    /** A number with fewer digits would be a time before 1973, which is less likely than a time of day. */
    private static final int EPOCH_DIGITS = 9;

    private final Layout layout;
    private final ReadHints hints;
    private final RegularHours hours;
    private final Optional<DateOrder> order;
    private final Optional<LocalDate> dateOfFile;
    private final Optional<Unit> unit;
    private final ZoneId zone;
    private final int clockDigits;
    private byte[] dateBytes = {};
    private LocalDate date = LocalDate.EPOCH;
    private byte[] zoneBytes = {};
    private ZoneRules rules;
    private LocalDate lastDay = LocalDate.EPOCH;
    private long lastSecond = -1;
    private long lastNanos;
    private long localSecond = -1;
    private long localOffset;
    private long written;
    private boolean wasDate;
    private String form = "";
    private byte[] bytes = {};
    private int at;
    private int end;

    TimeText(FileName file, Layout layout, ReadHints hints, Optional<DateOrder> order, ClockWidth clock) {
        this.layout = layout;
        this.hints = hints;
        this.hours = new RegularHours(hints.calendar());
        this.order = order;
        this.dateOfFile = hints.date().or(file::date);
        this.unit = hints.timeUnit().or(layout.known()::timeUnit);
        this.zone = hints.zone().orElse(layout.known().zone());
        this.rules = zone.getRules();
        boolean dated = layout.has(ColumnRole.DATE) || dateOfFile.isPresent();
        this.clockDigits = dated && unit.isEmpty() ? clock.digits(layout.has(ColumnRole.DATE)) : 0;
    }

    /** @throws InvalidRow if the row has no valid time, or if it has two readings */
    long read(Row row) {
        try {
            long nanos = parse(row);
            if (nanos >= 0 && nanos < END) {
                return nanos;
            }
            throw invalid(row, RecordVerdict.TIME_RANGE, "is not between 1970 and 2199");
        } catch (ArithmeticException overflow) {
            throw invalid(row, RecordVerdict.TIME_RANGE, "is not between 1970 and 2199");
        } catch (DateTimeException | NumberFormatException wrong) {
            throw invalid(row, RecordVerdict.TIME, "is not a time such as 2025-03-04T10:00:05Z or 1741082405");
        }
    }

    /** Nanoseconds since 1970 as they are, or a negative number if they are out of range. */
    static long ofInstant(long nanos) {
        return nanos < END ? nanos : Cell.NOT_PLAIN;
    }

    /**
     * Converts a local time of the file's zone to UTC, both in nanoseconds since 1970. The result is negative if the
     * local time is out of range, ambiguous or does not exist.
     */
    long ofLocal(long nanos) {
        if (ofInstant(nanos) < 0) {
            return Cell.NOT_PLAIN;
        }
        if (nanos / SECOND != localSecond) {
            List<ZoneOffset> offsets =
                    zone.getRules().getValidOffsets(LocalDateTime.ofEpochSecond(nanos / SECOND, 0, ZoneOffset.UTC));
            if (offsets.size() != 1) {
                return Cell.NOT_PLAIN;
            }
            localSecond = nanos / SECOND;
            localOffset = offsets.getFirst().getTotalSeconds() * SECOND;
        }
        return ofInstant(nanos - localOffset);
    }

    /**
     * Converts a Unix timestamp with 10, 13, 16 or 19 digits, which can be neither a date nor a time of day. Negative
     * for any other number.
     */
    long ofCount(long count) {
        if (count < SECOND || clockDigits > 0) {
            return Cell.NOT_PLAIN;
        }
        Unit used = count < 1_000 * SECOND
                ? Unit.S
                : count < 1_000_000 * SECOND ? Unit.MS : count < SECOND * SECOND ? Unit.US : Unit.NS;
        return unit.orElse(used) == used && count < END / used.nanos ? count * used.nanos : Cell.NOT_PLAIN;
    }

    /**
     * The time that was read last, as nanoseconds since 1970 on the file's clocks. A number or a time in UTC is moved
     * to the file's zone, unless it is a midnight, which names its date.
     */
    long local(long nanos) {
        if (written != FileTick.NOT_LOCAL || nanos % (DAY_SECONDS * SECOND) == 0) {
            return written == FileTick.NOT_LOCAL ? nanos : written;
        }
        return nanos + zone.getRules().getOffset(Instant.EPOCH.plusNanos(nanos)).getTotalSeconds() * SECOND;
    }

    /** Whether the last time was a date without a time of day. */
    boolean wasDate() {
        return wasDate;
    }

    /** Says how the last time was read. */
    String form() {
        return form.replace("ZONE", zone.getId());
    }

    private long parse(Row row) {
        written = FileTick.NOT_LOCAL;
        wasDate = false;
        select(row, ColumnRole.TIME);
        int digits = digitsAhead();
        boolean number = digits > 0
                && (at + digits == end || (bytes[at + digits] != '-' && Digits.decimalsOf(bytes, at, end) >= 0));
        if (number && digits <= clockDigits) {
            LocalDate day = dateOfRow(row);
            select("0".repeat(clockDigits - digits) + rest());
            return inZone(row, day, timeOfDay());
        }
        if (number && (unit.isPresent() || !isCompactDate(digits))) {
            return number(row, digits);
        }
        if (digits <= 2 && at + digits < end && bytes[at + digits] == ':') {
            LocalDate day = dateOfRow(row);
            return inZone(row, day, timeOfDay());
        }
        readDate();
        wasDate = at == end;
        if (wasDate && hints.zone().isEmpty()) {
            written = Math.multiplyExact(date.toEpochDay(), DAY_SECONDS * SECOND);
            form = "trading calendar dates";
            return Math.multiplyExact(hours.named(written / FileTick.MILLI).start(), FileTick.MILLI);
        }
        while (at < end && !isDigit(at) && " TD-,_".indexOf(bytes[at]) >= 0) {
            at++;
        }
        return inZone(row, date, at == end ? 0 : timeOfDay());
    }

    /**
     * Whether a number is a date such as 20250304, with or without a time. Read as a time since 1970, it would be
     * before 1977 or after 2500.
     */
    private boolean isCompactDate(int digits) {
        return (digits == 8 || digits == 12 || digits == 14 || digits == 17)
                && ((bytes[at] == '1' && bytes[at + 1] == '9') || (bytes[at] == '2' && bytes[at + 1] == '0'));
    }

    private long number(Row row, int digits) {
        if (digits == 1 && rest().matches(".*[eE]\\+?\\d\\d?")) {
            BigDecimal value = new BigDecimal(rest());
            // Spreadsheets round large numbers to six significant digits.
            if (value.precision() <= 6) {
                throw invalid(row, RecordVerdict.TIME, "is missing its seconds");
            }
            select(value.toPlainString());
        }
        int length = digitsAhead();
        if (length < EPOCH_DIGITS && unit.isEmpty()) {
            throw invalid(
                    row,
                    RecordVerdict.AMBIGUOUS,
                    "could be relative to 1970 or to midnight, choose with --time-unit, and add --date for midnight");
        }
        Unit used = unit.orElse(length <= 11 ? Unit.S : length <= 14 ? Unit.MS : length <= 17 ? Unit.US : Unit.NS);
        long nanos = Math.multiplyExact(take(length), used.nanos) + fraction(used.nanos);
        require(at == end);
        if (nanos < DAY_SECONDS * SECOND && (dateOfFile.isPresent() || layout.has(ColumnRole.DATE))) {
            LocalDate day = dateOfRow(row);
            at = end;
            return inZone(row, day, nanos);
        }
        form = used.label;
        return nanos;
    }

    private LocalDate dateOfRow(Row row) {
        if (!layout.has(ColumnRole.DATE)) {
            return dateOfFile.orElseThrow(() -> invalid(row, RecordVerdict.TIME, "has no date, set it with --date"));
        }
        select(row, ColumnRole.DATE);
        readDate();
        select(row, ColumnRole.TIME);
        return date;
    }

    private void readDate() {
        int after = at + dateBytes.length;
        boolean same = after > at
                && after <= end
                && !isDigit(after)
                && Arrays.equals(dateBytes, 0, dateBytes.length, bytes, at, after);
        if (!same) {
            DateText.Found found = DateText.read(rest(), order).orElseThrow(() -> new DateTimeException("no date"));
            date = found.date();
            dateBytes = Arrays.copyOfRange(bytes, at, at + found.length());
        }
        at += dateBytes.length;
    }

    /** Reads 9:30, 09:30:05.123, 9:30 PM, 0930, 093005, 093005123 or NinjaTrader's 093005 1230000. */
    private long timeOfDay() {
        int digits = digitsAhead();
        boolean compact = digits > 2;
        long hour = take(!compact ? digits : digits == 3 || digits == 5 ? 1 : 2);
        require(compact || skip(':'));
        long minute = take(2);
        long second = (compact ? isDigit(at) : skip(':')) ? take(2) : 0;
        require(compact || !isDigit(at));
        at += digits == 6 && end - at == 8 && bytes[at] == ' ' && isDigit(at + 1) ? 1 : 0;
        long nanos = fraction(SECOND);
        skip(' ');
        if (end - at >= 2 && (bytes[at + 1] | ' ') == 'm' && rest().matches("(?i)[ap]m( .*)?")) {
            require(hour <= 12);
            hour = hour % 12 + ((bytes[at] | ' ') == 'p' ? 12 : 0);
            at += 2;
        }
        require(hour < 24 && minute < 60 && second < 60);
        return ((hour * 60 + minute) * 60 + second) * SECOND + nanos;
    }

    /** Converts a local time by the zone that follows it, or by that of the file. */
    private long inZone(Row row, LocalDate day, long nanoOfDay) {
        if (!Arrays.equals(zoneBytes, 0, zoneBytes.length, bytes, at, end)) {
            rules = (at == end ? zone : zoneOf(rest().strip())).getRules();
            zoneBytes = Arrays.copyOfRange(bytes, at, end);
            lastSecond = -1;
        }
        form = at == end ? "local times in ZONE (--zone)" : "times with a zone";
        long second = nanoOfDay / SECOND;
        if (second != lastSecond || !day.equals(lastDay)) {
            lastNanos = startOfSecond(row, day, second);
            lastSecond = second;
            lastDay = day;
        }
        long nanos = lastNanos + nanoOfDay % SECOND;
        long shown = day.toEpochDay() * DAY_SECONDS * SECOND + nanoOfDay;
        written = shown == nanos ? FileTick.NOT_LOCAL : shown;
        return nanos;
    }

    private long startOfSecond(Row row, LocalDate day, long second) {
        LocalDateTime local = day.atTime(LocalTime.ofSecondOfDay(second));
        List<ZoneOffset> offsets = rules.getValidOffsets(local);
        if (offsets.size() != 1) {
            throw offsets.isEmpty()
                    ? invalid(row, RecordVerdict.TIME, "does not exist, since the clocks were put forward")
                    : invalid(
                            row,
                            RecordVerdict.AMBIGUOUS,
                            "can be " + local.toInstant(offsets.getFirst()) + " or "
                                    + local.toInstant(offsets.getLast()) + ", since the clocks were put back");
        }
        return Math.multiplyExact(local.toEpochSecond(offsets.getFirst()), SECOND);
    }

    /** Java and Go write the name of the zone after the offset. */
    private static ZoneId zoneOf(String text) {
        return ZoneId.of(
                text.replaceFirst("(?<=[\\dZ])(\\[.+]| [A-Z]+)$", ""),
                Map.of("EST", "-05:00", "EDT", "-04:00", "ET", "America/New_York", "CEST", "+02:00"));
    }

    /** Reads the fractional digits of a time unit, if there are any, and returns them as nanoseconds. */
    private long fraction(long nanosOfUnit) {
        if (!skip('.')) {
            skip(',');
        }
        long nanos = 0;
        for (long place = nanosOfUnit / 10; isDigit(at); place /= 10) {
            nanos += place * (bytes[at++] - '0');
        }
        return nanos;
    }

    private long take(int digits) {
        require(digits > 0);
        long value = 0;
        for (int count = 0; count < digits; count++) {
            require(isDigit(at));
            value = Math.multiplyExact(value, 10) + (bytes[at++] - '0');
        }
        return value;
    }

    private void select(Row row, ColumnRole role) {
        bytes = row.bytes();
        at = row.from(layout.column(role));
        end = row.to(layout.column(role));
    }

    private void select(String text) {
        bytes = text.getBytes(StandardCharsets.US_ASCII);
        at = 0;
        end = bytes.length;
    }

    private int digitsAhead() {
        int count = 0;
        while (isDigit(at + count)) {
            count++;
        }
        return count;
    }

    private boolean isDigit(int index) {
        return index < end && bytes[index] >= '0' && bytes[index] <= '9';
    }

    private boolean skip(char character) {
        boolean found = at < end && bytes[at] == character;
        at += found ? 1 : 0;
        return found;
    }

    private String rest() {
        return new String(bytes, at, end - at, StandardCharsets.ISO_8859_1);
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new DateTimeException("no time");
        }
    }

    private InvalidRow invalid(Row row, RecordVerdict verdict, String problem) {
        String text = row.text(layout.column(ColumnRole.DATE)) + " " + row.text(layout.column(ColumnRole.TIME));
        return new InvalidRow(verdict, "'" + text.strip() + "' " + problem);
    }
}
