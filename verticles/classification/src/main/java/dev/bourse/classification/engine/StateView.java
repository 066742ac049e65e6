package dev.bourse.classification.engine;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Scale;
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

    /** Shows the record that starts at {@code from} in the array. */
    public StateView show(long[] records, int from) {
        record = records;
        at = from;
        return this;
    }

    /** Shows a record of a batch. The buffer must have at least the length of a record. */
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

    /** The decimals of the values. They can be more than those of the instrument, and can change with each record. */
    public Scale scale(Instrument instrument) {
        return StateDecimals.scale(instrument, value(StateField.DECIMALS));
    }

    /** Sets the market context that this view shows in addition to the record. */
    public StateView with(MarketContext newMarket) {
        market = newMarket;
        return this;
    }

    /** What the engine sees besides this state. Only a {@link MarketEngine} may call this. */
    public MarketContext market() {
        return Objects.requireNonNull(market, "only a MarketEngine can access the market");
    }
}
