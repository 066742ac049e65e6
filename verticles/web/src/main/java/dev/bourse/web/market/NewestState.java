package dev.bourse.web.market;

import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateLayout;

/** All columns of an instrument's newest state. The object is reused for later states. */
public final class NewestState {
    private StateLayout layout;
    private long[] record;
    private long version;

    NewestState(StateLayout layout) {
        this.layout = layout;
        this.record = new long[layout.stride()];
    }

    public StateLayout layout() {
        return layout;
    }

    /** The values in the order of the layout. Must not be modified. */
    public long[] record() {
        return record;
    }

    /** The version of the market view at which this state was stored. */
    public long version() {
        return version;
    }

    void shownAs(long newVersion) {
        version = newVersion;
    }

    void copy(StateBatch batch, int index) {
        layout = batch.layout();
        if (record.length != layout.stride()) {
            record = new long[layout.stride()];
        }
        batch.copyRecord(index, record, 0);
    }
}
