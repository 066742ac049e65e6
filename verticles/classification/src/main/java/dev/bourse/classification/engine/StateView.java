package dev.bourse.classification.engine;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of one state record. The view is reused for further records, so it is valid only during the call
 * that receives it.
 */
public final class StateView {
    private long[] record = new long[0];
    private int at;
    private @Nullable MarketContext market;

    /** Points this view at the record that starts at index {@code from}. */
    public StateView show(long[] records, int from) {
        record = records;
        at = from;
        return this;
    }

    /** Points this view at a record in a batch. The buffer must be large enough for one record. */
    public StateView show(StateBatch batch, int index, long[] buffer) {
        batch.copyRecord(index, buffer, 0);
        return show(buffer, 0);
    }

    /** The value of a field, {@link StateField#ABSENT} if there is none. */
    public long value(StateField field) {
        return record[at + field.ordinal()];
    }

    /** The value of a column. {@link dev.bourse.market.message.StateLayout} numbers the columns. */
    public long value(int column) {
        return record[at + column];
    }

    /** The decimal scale of the values. It can be finer than the instrument's, and can change between records. */
    public Scale scale(Instrument instrument) {
        return StateDecimals.scale(instrument, value(StateField.DECIMALS));
    }

    /** Sets the market context that this view shows in addition to the record. */
    public StateView with(MarketContext newMarket) {
        market = newMarket;
        return this;
    }

    /** The market context for this state. Only a {@link MarketEngine} may call this. */
    public MarketContext market() {
        return Objects.requireNonNull(market, "only a MarketEngine can access the market");
    }
}
