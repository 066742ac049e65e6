package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.protocol.BeginTimelineDecoder;
import dev.bourse.exchange.protocol.DeclareStoreDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.protocol.TimelineBeganEncoder;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetEncoder;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * Which exchange this is, on which timeline, and which stores belong to it.
 *
 * <p>A restore loses the end of the journal, but customers, banks and databases still know the ids from there. So each
 * counter of ids jumps when a timeline begins. Not thread-safe.
 */
final class Identity {
    // The steps of Timeline#offset. An order id has 39 bits for its counter, and the others have few numbers.
    private static final long ORDER_STEP = 1L << 29;
    private static final int FIRM_STEP = 10_000;
    private static final int LISTING_STEP = 400;

    private static final int STORES = Store.CONFIGURATION.value() + 1;

    private final CoreState state;
    private final TimelineBeganEncoder began = new TimelineBeganEncoder();
    private final long[] storeIds = new long[STORES];
    private final long[] progress = new long[STORES];
    private Timelines timelines = Timelines.NONE;
    private int firstOfFirms = Accounts.FIRST_OF_FIRMS;
    private int firstAsset = 1;
    private int firstInstrument = 1;

    Identity(CoreState state) {
        this.state = state;
    }

    Timelines timelines() {
        return timelines;
    }

    /** Returns the id of a transfer or an allocation whose first output is the next one. */
    long nextId() {
        return timelines.current().idOf(state.numbering.outputNumber + 1);
    }

    /** Returns the number of the next firm, or account of a firm. */
    int nextOfFirms() {
        return Math.max(firstOfFirms, state.accounts.ledger().accountEnd());
    }

    int nextAsset() {
        return state.assets.freeId(firstAsset);
    }

    int nextInstrument() {
        return state.instruments.freeId(firstInstrument);
    }

    RejectReason begin(BeginTimelineDecoder command) {
        Timeline before = timelines.current();
        OutputNumbering numbering = state.numbering;
        Timeline next = new Timeline(command.number(), command.timelineId(), numbering.outputNumber);
        if (next.number() <= before.number() || next.number() > Timeline.MAX_NUMBER || next.id() <= 0) {
            return RejectReason.INVALID_TIMELINE;
        }
        timelines = timelines.with(next);
        began.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .exchangeId(timelines.exchange())
                .timelineId(next.id())
                .fork(next.fork())
                .number(next.number());
        numbering.send(TimelineBeganEncoder.BLOCK_LENGTH);
        if (next.number() > 1) {
            skipIds(before, next);
            // A restore brings the stores from their own moments, which can be earlier than that of the journal.
            Arrays.fill(progress, 0);
            freezeWithdrawals();
        }
        return RejectReason.NULL_VAL;
    }

    RejectReason declare(DeclareStoreDecoder command, CommandSubject subject) {
        int store = command.kindRaw();
        if (store >= STORES
                || command.replaceRaw() > Flag.YES.value()
                || command.storeId() < 0
                || command.settled() < 0
                || command.settled() > command.progress()) {
            return RejectReason.MALFORMED;
        }
        boolean known = storeIds[store] != 0 && command.replace() == Flag.NO;
        if (known) {
            if (storeIds[store] != command.storeId()) {
                subject.allowed = storeIds[store];
                return RejectReason.OTHER_STORE;
            }
            if (command.progress() < progress[store]) {
                subject.allowed = progress[store];
                return RejectReason.STORE_BEHIND;
            }
        }
        storeIds[store] = command.storeId();
        progress[store] = Math.max(known ? progress[store] : 0, command.settled());
        return RejectReason.NULL_VAL;
    }

    void transfer(Snapshot snapshot) {
        timelines = snapshot.value("timelines", timelines);
        firstOfFirms = snapshot.integer("first number of firms", firstOfFirms);
        firstAsset = snapshot.integer("first number of assets", firstAsset);
        firstInstrument = snapshot.integer("first number of instruments", firstInstrument);
        snapshot.numbers("id of a store", storeIds, 0, STORES);
        snapshot.numbers("progress of a store", progress, 0, STORES);
    }

    private void skipIds(Timeline before, Timeline next) {
        state.orders.skipIds(next.offset(ORDER_STEP) - before.offset(ORDER_STEP));
        state.settlement.skipIds(next.idOf(0) - before.idOf(0));
        firstOfFirms = nextOfFirms() + next.jump(before, FIRM_STEP, Ledger.MAX_ACCOUNT_ID - nextOfFirms());
        firstAsset = nextAsset() + next.jump(before, LISTING_STEP, Assets.MAX_ASSET_ID - nextAsset());
        firstInstrument = nextInstrument() + next.jump(before, LISTING_STEP, Instruments.MAX_ID - nextInstrument());
    }

    /** The bank may have paid a withdrawal whose money is back in its account now. An operator has to look first. */
    private void freezeWithdrawals() {
        if (state.simulated == Flag.NO) {
            new TransferOutputs(state.numbering, state.balances)
                    .freezeSet(WithdrawalFreezeSetEncoder.accountIdNullValue(), true, state.transfers.isFrozen());
            state.transfers.setFrozen(true);
        }
    }
}
