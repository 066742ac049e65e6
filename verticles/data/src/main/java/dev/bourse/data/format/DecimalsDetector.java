package dev.bourse.data.format;

import dev.bourse.data.record.InstrumentDirectory;
import dev.bourse.data.record.RecordVerdict;
import dev.bourse.data.record.SymbolCache;
import dev.bourse.data.record.TickSink;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.instrument.Universe;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the number of decimals with which prices and sizes are written, for each symbol in lines of
 * {@link TickFormat#GENERIC}. Invalid lines are ignored. Produces no ticks. Used by one thread.
 */
public final class DecimalsDetector implements LineFormat {
    /** Maximum number of digits of a price or size, before and after the point together. 10^13 is the largest value. */
    private static final int DIGITS = 13;

    private final GenericColumns columns = new GenericColumns();
    private final SymbolCache symbols;
    private final WrittenNumber number = new WrittenNumber();
    private final MaxDigits prices = new MaxDigits();
    private final MaxDigits sizes = new MaxDigits();

    /** Adds the symbols that it finds to these instruments. */
    public DecimalsDetector(InstrumentDirectory met) {
        this.symbols = new SymbolCache(met);
    }

    /**
     * The found instruments with the decimals of their prices and sizes.
     *
     * @param met the instruments after all lines were read
     * @param priceDecimals decimals of all prices, negative to use those that were found
     * @param sizeDecimals decimals of all sizes, negative to use those that were found
     */
    public Universe universe(Universe met, int priceDecimals, int sizeDecimals) {
        List<Instrument> found = new ArrayList<>();
        for (Instrument one : met.instruments()) {
            found.add(new Instrument(
                    one.id(),
                    one.symbol(),
                    priceDecimals < 0 ? prices.decimals(one.id()) : priceDecimals,
                    sizeDecimals < 0 ? sizes.decimals(one.id()) : sizeDecimals,
                    1,
                    1,
                    0));
        }
        return Universe.of(found);
    }

    @Override
    public RecordVerdict line(byte[] bytes, int from, int to, TickSink sink) {
        RecordVerdict found = columns.find(bytes, from, to);
        int[] places = columns.fieldPlaces();
        if (found != RecordVerdict.ACCEPTED
                || Times.read(bytes, places[0], places[1]) < 0
                || !number.read(bytes, places[4], places[5])
                || number.isZero()
                || !number.read(bytes, places[6], places[7])) {
            return found;
        }
        Instrument instrument = symbols.find(bytes, places[2], places[3]);
        if (instrument == null) {
            instrument = symbols.findOrAdd(bytes, places[2], places[3], 0, 0);
        }
        if (instrument != null) {
            sizes.take(instrument.id(), number);
            number.read(bytes, places[4], places[5]);
            prices.take(instrument.id(), number);
        }
        return found;
    }

    /** The digits of one number. */
    private static final class WrittenNumber {
        private int whole;
        private int written;
        private int significant;

        /** Returns false if the text is not a number that an instrument can have. */
        boolean read(byte[] bytes, int from, int to) {
            int point = from;
            while (point < to && bytes[point] != '.') {
                point++;
            }
            int first = from;
            while (first < point && bytes[first] == '0') {
                first++;
            }
            int last = to;
            while (last > point + 1 && bytes[last - 1] == '0') {
                last--;
            }
            whole = point - first;
            written = Math.max(0, to - point - 1);
            significant = Math.max(0, last - point - 1);
            long value = Digits.decimal(bytes, from, to, 0);
            return (value >= 0 || value == Digits.TOO_FINE) && significant <= 9 && whole + significant <= DIGITS;
        }

        boolean isZero() {
            return whole == 0 && significant == 0;
        }
    }

    /** The maximum digits of each instrument. */
    private static final class MaxDigits {
        private int[] whole = new int[64];
        private int[] written = new int[64];
        private int[] significant = new int[64];

        void take(int id, WrittenNumber number) {
            if (id >= whole.length) {
                whole = Arrays.copyOf(whole, id * 2);
                written = Arrays.copyOf(written, id * 2);
                significant = Arrays.copyOf(significant, id * 2);
            }
            whole[id] = Math.max(whole[id], number.whole);
            written[id] = Math.max(written[id], number.written);
            significant[id] = Math.max(significant[id], number.significant);
        }

        /** The significant decimals, plus written zeros after them if the largest number leaves room for them. */
        int decimals(int id) {
            int room = Math.min(9, DIGITS - whole[id]);
            return Math.max(significant[id], Math.min(written[id], room));
        }
    }
}
