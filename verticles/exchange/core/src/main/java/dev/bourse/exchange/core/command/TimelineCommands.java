package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.output.TransferOutputs;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.CoreTransfers;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.protocol.BeginTimelineDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetEncoder;
import dev.bourse.exchange.state.Timeline;

/** Begins a timeline: the first one of a new exchange, or another one after a restore. Not thread-safe. */
public final class TimelineCommands {
    /** The step of {@link Timeline#offset} for order ids, whose counter has 39 bits. */
    private static final long ORDER_STEP = 1L << 29;

    private final OutputNumbering numbering;
    private final Balances balances;
    private final Identity identity;
    private final CoreTransfers transfers;
    private final OrderRecords orders;
    private final Settlement settlement;

    public TimelineCommands(CoreTables tables, Settlement settlement) {
        this.numbering = tables.numbering;
        this.balances = tables.balances;
        this.identity = tables.identity;
        this.transfers = tables.transfers;
        this.orders = tables.orders;
        this.settlement = settlement;
    }

    RejectReason begin(BeginTimelineDecoder command) {
        Timeline before = identity.timelines().current();
        Timeline next = new Timeline(command.number(), command.timelineId(), numbering.outputNumber);
        if (next.number() <= before.number() || next.number() > Timeline.MAX_NUMBER || next.id() <= 0) {
            return RejectReason.INVALID_TIMELINE;
        }
        identity.begin(next);
        numbering.send(numbering
                .begin()
                .timelineBegan()
                .exchangeId(identity.timelines().exchange())
                .timelineId(next.id())
                .fork(next.fork())
                .number(next.number()));
        if (next.number() > 1) {
            orders.skipIds(next.offset(ORDER_STEP) - before.offset(ORDER_STEP));
            settlement.skipIds(next.idOf(0) - before.idOf(0));
            freezeWithdrawals();
        }
        return RejectReason.NULL_VAL;
    }

    /** The bank may have paid a withdrawal whose money is back in its account now. An operator has to look first. */
    private void freezeWithdrawals() {
        if (identity.simulated() == Flag.NO) {
            new TransferOutputs(numbering, balances)
                    .freezeSet(WithdrawalFreezeSetEncoder.accountIdNullValue(), true, transfers.isFrozen());
            transfers.setFrozen(true);
        }
    }
}
