package dev.bourse.reporting.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Side;

/** Turns the sides of matches and of allocations into rows, and into changes of balances. Not thread-safe. */
final class ExecutionRows {
    private final ReportingModel model;
    private final EnumWords words = new EnumWords();

    /** The first side of a match or an allocation, whose second side is the next output. */
    private long openMatch;

    private int openMatchAccount;

    ExecutionRows(ReportingModel model) {
        this.model = model;
    }

    /** Whether both sides of all matches and allocations were added. */
    boolean isComplete() {
        return openMatch == 0;
    }

    /** The two sides of a match follow each other. Each row has the account of the other one. */
    void add(ExecutedDecoder event, boolean buy) {
        RowBatch batch = model.batch;
        boolean second = openMatch == event.matchId();
        if (second) {
            batch.setCounterparty(event.accountId());
        }
        batch.row(batch.executions())
                .put(event.matchId())
                .put(event.orderId())
                .put(event.accountId())
                .put(second ? openMatchAccount : 0)
                .put(event.instrumentId())
                .put(buy)
                .put(words.of(event.liquidity()))
                .put(event.price())
                .put(event.quantity())
                .put(event.value())
                .put(event.fee());
        openMatch = second ? 0 : event.matchId();
        openMatchAccount = event.accountId();
        settle(event.accountId(), event.instrumentId(), buy, event.quantity(), event.value(), event.fee());
    }

    /** An allocation has no order, and its average price is no number of ticks. The fees of its sides add up to 0. */
    void add(AllocatedDecoder event) {
        boolean buy = event.side() == Side.BUY;
        model.batch
                .row(model.batch.executions())
                .put(event.allocationId())
                .put(0L)
                .put(event.accountId())
                .put(event.counterpartyId())
                .put(event.instrumentId())
                .put(buy)
                .put(isComplete() ? "allocated-away" : "allocation")
                .put(0L)
                .put(event.quantity())
                .put(event.value())
                .put(event.fee());
        openMatch = isComplete() ? event.allocationId() : 0;
        settle(event.accountId(), event.instrumentId(), buy, event.quantity(), event.value(), event.fee());
    }

    private void settle(int account, int instrumentId, boolean buy, long lots, long value, long fee) {
        TradedInstrument instrument = model.instrument(instrumentId);
        long base = Math.multiplyExact(lots, instrument.lotBaseUnits());
        model.batch.own(account, instrument.base(), buy ? base : -base);
        model.batch.own(account, instrument.quote(), (buy ? -value : value) - fee);
        if (fee != 0) {
            model.batch.own(Accounts.EXCHANGE, instrument.quote(), fee);
        }
    }
}
