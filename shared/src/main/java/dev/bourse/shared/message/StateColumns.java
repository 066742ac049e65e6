package dev.bourse.shared.message;

import dev.bourse.shared.indicator.BarIndicator;
import dev.bourse.shared.indicator.IndicatorKind;
import dev.bourse.shared.instrument.Instrument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The names and units of a state record's columns, for the formats that people read. */
public final class StateColumns {
    private final List<Column> columns = new ArrayList<>();

    /**
     * A column of the record.
     *
     * @param name such as {@code session_open} or {@code maximum_20}
     * @param unit the unit of its values
     */
    public record Column(String name, Unit unit) {}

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
        /** A percentage with {@link IndicatorKind#PERCENT_DECIMALS} decimals. */
        PERCENT,
        /** A price with {@link StateField#FINE_DECIMALS} more decimals. */
        FINE;

        /** Whether values are decimal numbers. Otherwise, they are whole numbers. */
        public boolean isDecimal() {
            return this != NUMBER && this != TIME;
        }

        /** The decimals of this unit's values. */
        public int decimals(Instrument instrument) {
            return switch (this) {
                case NUMBER, TIME -> 0;
                case PERCENT -> IndicatorKind.PERCENT_DECIMALS;
                case PRICE -> instrument.priceDecimals();
                case SIZE -> instrument.sizeDecimals();
                case FINE -> instrument.priceDecimals() + StateField.FINE_DECIMALS;
            };
        }
    }

    /** The columns of a layout, in its order. */
    public StateColumns(StateLayout layout) {
        for (StateField field : StateField.values()) {
            columns.add(new Column(field.name().toLowerCase(Locale.ROOT), unit(field)));
        }
        for (int lookback : layout.lookbacks()) {
            for (LookbackField field : LookbackField.values()) {
                columns.add(new Column(field.name().toLowerCase(Locale.ROOT) + '_' + lookback, unit(field)));
            }
        }
        for (BarIndicator each : layout.indicators()) {
            each.columns()
                    .forEach(name ->
                            columns.add(new Column(name, unit(each.indicator().kind()))));
        }
    }

    /** The number of columns. */
    public int size() {
        return columns.size();
    }

    /** The column at an index of the record. */
    public Column get(int index) {
        return columns.get(index);
    }

    private static Unit unit(StateField field) {
        return switch (field) {
            case SEQUENCE, SESSION_TRADES -> Unit.NUMBER;
            case TIME -> Unit.TIME;
            case LAST, SESSION_OPEN, SESSION_HIGH, SESSION_LOW -> Unit.PRICE;
            case SIZE, SESSION_VOLUME -> Unit.SIZE;
            case SESSION_VWAP,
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

    private static Unit unit(IndicatorKind kind) {
        return switch (kind.unit()) {
            case PRICE, DISTANCE -> Unit.FINE;
            case PERCENT -> Unit.PERCENT;
            case VOLUME -> Unit.SIZE;
        };
    }
}
