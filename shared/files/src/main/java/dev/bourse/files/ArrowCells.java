package dev.bourse.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DateMilliVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeMilliVector;
import org.apache.arrow.vector.TimeNanoVector;
import org.apache.arrow.vector.TimeSecVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.UInt8Vector;
import org.apache.arrow.vector.VariableWidthFieldVector;
import org.apache.arrow.vector.dictionary.DictionaryProvider;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.DictionaryEncoding;
import org.jspecify.annotations.Nullable;

/** The values of the columns of Arrow, as the texts that a CSV file would have. A null is empty. */
final class ArrowCells {
    private static final int MAX_TEXT_BYTES = 1 << 16;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long DAY_MILLIS = 86_400_000;

    private ArrowCells() {}

    /**
     * Returns a function that gives the column's text in a row of the current batch. Empty if the column's type is not
     * supported, such as lists, structs and bytes.
     */
    static Optional<IntFunction<String>> of(FieldVector column, DictionaryProvider dictionaries) {
        DictionaryEncoding coded = column.getField().getDictionary();
        // pandas stores a categorical column, such as one of symbols, as indexes into a dictionary.
        Optional<IntFunction<String>> values = coded == null
                ? Optional.ofNullable(values(column))
                : of(dictionaries.lookup(coded.getId()).getVector(), dictionaries)
                        .map(entries -> lookedUp((BaseIntVector) column, entries));
        return values.map(value -> row -> column.isNull(row) ? "" : value.apply(row));
    }

    private static IntFunction<String> lookedUp(BaseIntVector places, IntFunction<String> entries) {
        return row -> entries.apply(Math.toIntExact(places.getValueAsLong(row)));
    }

    private static @Nullable IntFunction<String> values(FieldVector column) {
        return switch (column.getField().getType()) {
            case ArrowType.Utf8 _, ArrowType.LargeUtf8 _, ArrowType.Utf8View _ ->
                row -> text((VariableWidthFieldVector) column, row);
            case ArrowType.Decimal _ -> row -> column.getObject(row).toString();
            case ArrowType.Timestamp type -> timestamps((TimeStampVector) column, type);
            default -> fixedValues(column);
        };
    }

    private static @Nullable IntFunction<String> fixedValues(FieldVector column) {
        return switch (column) {
            case UInt8Vector unsigned -> row -> Long.toUnsignedString(unsigned.get(row));
            case BaseIntVector whole -> row -> Long.toString(whole.getValueAsLong(row));
            case Float4Vector floats -> row -> Float.toString(floats.get(row));
            case Float8Vector doubles -> row -> Double.toString(doubles.get(row));
            case BitVector flags -> row -> String.valueOf(flags.get(row) != 0);
            case DateDayVector days -> row -> date(days.get(row));
            case DateMilliVector millis -> row -> date(Math.floorDiv(millis.get(row), DAY_MILLIS));
            case TimeSecVector seconds -> row -> timeOfDay(seconds.get(row) * SECOND_NANOS);
            case TimeMilliVector millis -> row -> timeOfDay(millis.get(row) * 1_000_000L);
            case TimeMicroVector micros -> row -> timeOfDay(micros.get(row) * 1_000);
            case TimeNanoVector nanos -> row -> timeOfDay(nanos.get(row));
            default -> null;
        };
    }

    private static String text(VariableWidthFieldVector texts, int row) {
        int length = texts.getValueLength(row);
        if (length < 0 || length > MAX_TEXT_BYTES) {
            throw new UncheckedIOException(
                    new IOException("a string must have at most " + MAX_TEXT_BYTES + " bytes, but has " + length));
        }
        return new String(texts.get(row), StandardCharsets.UTF_8);
    }

    private static String date(long epochDay) {
        return LocalDate.ofEpochDay(epochDay).toString();
    }

    private static String timeOfDay(long nanos) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos));
    }

    /** A time keeps the offset of its zone, which shows the date of a daily bar. */
    private static IntFunction<String> timestamps(TimeStampVector times, ArrowType.Timestamp type) {
        long perSecond = switch (type.getUnit()) {
            case SECOND -> 1;
            case MILLISECOND -> 1_000;
            case MICROSECOND -> 1_000_000;
            case NANOSECOND -> SECOND_NANOS;
        };
        boolean local = type.getTimezone() == null || type.getTimezone().isEmpty();
        ZoneId zone = local ? ZoneOffset.UTC : ZoneId.of(type.getTimezone());
        return row -> {
            long count = times.get(row);
            Instant time = Instant.ofEpochSecond(count / perSecond, count % perSecond * (SECOND_NANOS / perSecond));
            ZoneOffset offset = zone.getRules().getOffset(time);
            return LocalDateTime.ofInstant(time, offset) + (local ? "" : offset.getId());
        };
    }
}
