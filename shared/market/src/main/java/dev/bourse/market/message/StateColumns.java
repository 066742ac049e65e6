package dev.bourse.market.message;

import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.IndicatorKind;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The names and units of a state record's columns, for the formats that people read. */
public final class StateColumns {
    /** The powers of ten from -64 on. Dividing by one of them rounds like a decimal literal. */
    private static final double[] POWERS = IntStream.range(-64, 64)
            .mapToDouble(exponent -> Double.parseDouble("1e" + exponent))
            .toArray();

    private final List<Column> columns = new ArrayList<>();

    /**
     * A column of the record.
     *
     * @param name such as {@code session_open} or {@code maximum_20}
     * @param unit the unit of its values
     * @param index its place in the record
     */
    public record Column(String name, Unit unit, int index) {
        /** The exact value in a record, null if it has none. */
        public @Nullable BigDecimal value(Instrument instrument, long[] record) {
            return unit.value(instrument, record[StateField.DECIMALS.ordinal()], record[index]);
        }
    }

    /** The unit of a column. */
    public enum Unit {
        /** A count. */
        NUMBER,
        /** Milliseconds since 1970. */
        TIME,
        /** A price. */
        PRICE,
        /** A size. */
        SIZE,
        /** The volume of the session, which can exceed a long. */
        VOLUME,
        /** A percentage with {@link IndicatorKind#PERCENT_DECIMALS} decimals. */
        PERCENT,
        /** A price with up to {@link StateField#FINE_DECIMALS} more decimals. */
        FINE;

        /** Whether values are decimal numbers. Otherwise, they are whole numbers. */
        public boolean isDecimal() {
            return this != NUMBER && this != TIME;
        }

        /** The decimals of this unit's values in a record with this {@link StateField#DECIMALS}. */
        public int decimals(Instrument instrument, long packed) {
            Scale scale = StateDecimals.scale(instrument, packed);
            return switch (this) {
                case NUMBER, TIME -> 0;
                case PERCENT -> IndicatorKind.PERCENT_DECIMALS;
                case PRICE -> scale.price();
                case SIZE -> scale.size();
                case VOLUME -> StateDecimals.ofVolume(instrument, packed);
                case FINE -> scale.fine();
            };
        }

        /** A column of a record as the nearest double, or NaN if it is absent. */
        public double asDouble(Instrument instrument, long[] record, int index) {
            return toDouble(record[index], decimals(instrument, record[StateField.DECIMALS.ordinal()]));
        }

        /** The exact value of a number in such a record, null for {@link StateField#ABSENT}. */
        public @Nullable BigDecimal value(Instrument instrument, long packed, long number) {
            if (number == StateField.ABSENT) {
                return null;
            }
            BigDecimal value = BigDecimal.valueOf(number, decimals(instrument, packed));
            return this == VOLUME ? value.add(StateDecimals.restOfVolume(instrument, packed)) : value;
        }
    }

    /** The columns of a layout, in its order. */
    public StateColumns(StateLayout layout) {
        for (StateField field : StateField.values()) {
            columns.add(new Column(field.name().toLowerCase(Locale.ROOT), unit(field), columns.size()));
        }
        for (int lookback : layout.lookbacks()) {
            for (LookbackField field : LookbackField.values()) {
                columns.add(new Column(
                        field.name().toLowerCase(Locale.ROOT) + '_' + lookback, unit(field), columns.size()));
            }
        }
        for (BarIndicator each : layout.indicators()) {
            each.columns()
                    .forEach(name ->
                            columns.add(new Column(name, unit(each.indicator().kind()), columns.size())));
        }
        columns.remove(StateField.DECIMALS.ordinal());
    }

    /** All columns except {@link StateField#DECIMALS}. */
    public List<Column> list() {
        return List.copyOf(columns);
    }

    /** The column with a name such as {@code rsi_14_5m}, if the layout has it. */
    public Optional<Column> find(String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    /** The unit of a field. */
    public static Unit unit(StateField field) {
        return switch (field) {
            case SEQUENCE, SESSION_TRADES, LAST_SIDE, BREAKOUT_MINUTES, DECIMALS -> Unit.NUMBER;
            case TIME -> Unit.TIME;
            case LAST,
                    SESSION_OPEN,
                    SESSION_HIGH,
                    SESSION_LOW,
                    BID,
                    ASK,
                    SPREAD,
                    LAST_BID,
                    LAST_ASK,
                    PREVIOUS_CLOSE,
                    SESSION_CLOSE,
                    PREMARKET_PRICE,
                    POSTMARKET_PRICE -> Unit.PRICE;
            case RELATIVE_VOLUME, SESSION_RELATIVE_VOLUME, CHANGE_5M -> Unit.PERCENT;
            case SIZE, BID_SIZE, ASK_SIZE, PREMARKET_VOLUME, POSTMARKET_VOLUME -> Unit.SIZE;
            case SESSION_VOLUME -> Unit.VOLUME;
            case SESSION_VWAP,
                    MID,
                    AVERAGE_1M,
                    AVERAGE_5M,
                    AVERAGE_15M,
                    AVERAGE_60M,
                    AVERAGE_SESSION,
                    EXPONENTIAL_SHORT,
                    EXPONENTIAL_LONG -> Unit.FINE;
        };
    }

    private static Unit unit(LookbackField field) {
        return switch (field) {
            case MAXIMUM, MINIMUM -> Unit.PRICE;
            case MEAN, DEVIATION -> Unit.FINE;
        };
    }

    /** The unit of an indicator's lines. */
    public static Unit unit(IndicatorKind kind) {
        return switch (kind.unit()) {
            case PRICE, DISTANCE -> Unit.FINE;
            case PERCENT -> Unit.PERCENT;
            case VOLUME -> Unit.SIZE;
        };
    }

    /** A scaled integer as the nearest double, or NaN for {@link StateField#ABSENT}. */
    public static double toDouble(long units, int decimals) {
        return units == StateField.ABSENT ? Double.NaN : units / POWERS[64 + decimals];
    }
}
