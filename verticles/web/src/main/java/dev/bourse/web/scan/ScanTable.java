package dev.bourse.web.scan;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateColumns.Unit;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.NewestState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The market at one moment as columns, which all scans of that moment share. It has a row for each instrument with a
 * state, in the order of their symbols, and none for derived topics. Used by one thread.
 */
final class ScanTable {
    private static final List<StateField> EXTENDED_HOURS = List.of(
            StateField.PREMARKET_PRICE,
            StateField.PREMARKET_VOLUME,
            StateField.POSTMARKET_PRICE,
            StateField.POSTMARKET_VOLUME);

    private final Map<String, double[]> values = new HashMap<>();
    private StateLayout layout = new StateLayout(List.of());
    private Map<String, ScanColumn> columns = ScanColumn.of(layout);
    private Instrument[] instruments = {};
    private String[] currencies = {};
    private long[][] records = {};
    private int size;
    private long newestTime;
    private boolean isPremarket;

    /** Copies the states, so that a column that is read later belongs to the same moment. */
    void load(MarketView market) {
        int[] slots = market.instruments().bySymbol();
        if (records.length < slots.length) {
            instruments = new Instrument[slots.length];
            currencies = new String[slots.length];
            records = new long[slots.length][0];
        }
        values.clear();
        size = 0;
        newestTime = 0;
        for (int slot : slots) {
            NewestState state = market.state(slot);
            Instrument instrument = market.instruments().instrument(slot);
            if (state != null && !Instrument.isDerived(instrument.symbol())) {
                currencies[size] = market.currency(slot);
                add(instrument, state);
            }
        }
        separateDays(market.cadence().dayStart());
    }

    /** A stock that has not traded today still has its last day's state, whose extended hours are over. */
    private void separateDays(long dayStart) {
        boolean hasOpened = false;
        boolean hasPremarket = false;
        for (int row = 0; row < size; row++) {
            long[] record = records[row];
            if (record[StateField.TIME.ordinal()] < dayStart) {
                EXTENDED_HOURS.forEach(field -> record[field.ordinal()] = StateField.ABSENT);
            } else {
                hasOpened |= record[StateField.SESSION_OPEN.ordinal()] != StateField.ABSENT;
                hasPremarket |= record[StateField.PREMARKET_VOLUME.ordinal()] != StateField.ABSENT;
            }
        }
        isPremarket = hasPremarket && !hasOpened;
    }

    /** The volume column for a scan that names no other column. */
    String volumeColumn() {
        return isPremarket ? "premarket_volume" : "session_volume";
    }

    private void add(Instrument instrument, NewestState state) {
        if (size == 0 && !state.layout().equals(layout)) {
            layout = state.layout();
            columns = ScanColumn.of(layout);
        }
        long[] record = state.record();
        if (size > 0 && !state.layout().equals(layout)) {
            // While the rules of the states change, only the columns that all layouts have can be trusted.
            record = Arrays.copyOf(record, records[0].length);
            Arrays.fill(record, StateField.COUNT, record.length, StateField.ABSENT);
        }
        if (records[size].length != record.length) {
            records[size] = new long[record.length];
        }
        System.arraycopy(record, 0, records[size], 0, record.length);
        instruments[size++] = instrument;
        newestTime = Math.max(newestTime, record[StateField.TIME.ordinal()]);
    }

    int size() {
        return size;
    }

    Map<String, ScanColumn> columns() {
        return columns;
    }

    String currency(int row) {
        return currencies[row];
    }

    String symbol(int row) {
        return instruments[row].symbol();
    }

    /** The values of all rows, with NaN for none. They must not be modified. */
    double[] values(ScanColumn column) {
        return values.computeIfAbsent(column.name(), first -> {
            double[] all = new double[size];
            Arrays.setAll(all, row -> column.reader().read(instruments[row], records[row], newestTime));
            return all;
        });
    }

    /** A value as it is shown. Averages are rounded like the price, and percentages to two decimals. */
    @Nullable
    BigDecimal shown(ScanColumn column, int row) {
        double value = column.reader().read(instruments[row], records[row], newestTime);
        long packed = records[row][StateField.DECIMALS.ordinal()];
        int decimals = switch (column.unit()) {
            case NUMBER, TIME -> 0;
            case PERCENT -> 2;
            case PRICE, FINE -> Unit.PRICE.decimals(instruments[row], packed);
            case SIZE, VOLUME -> StateDecimals.scale(instruments[row], packed).size();
        };
        return Double.isFinite(value) ? BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_EVEN) : null;
    }
}
