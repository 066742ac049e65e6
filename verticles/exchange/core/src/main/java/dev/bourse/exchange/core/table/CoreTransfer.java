package dev.bourse.exchange.core.table;

import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.ExchangeTransfer;

/** The terms and the state of one transfer. Reusable object. */
public final class CoreTransfer {
    /** Number of the transfer's first output, plus the offset of the timeline. */
    public long id;

    public TransferType type = TransferType.DEPOSIT;
    public int assetId;
    public long amount;
    /** Id of the transfer that this one corrects, or 0. */
    public long correctedId;
    /** Number of the destination of a withdrawal, or 0. */
    public long destinationId;
    /** What deposited shares have cost, or 0. The core only passes it on. */
    public long cost;

    /** Whether the amount counts towards the daily sum of the day on which it was requested. */
    public boolean counted;

    public TransferState state = TransferState.REQUESTED;
    /** Time of the first output in microseconds. */
    public long requestTime;
    /** Time of the last output in microseconds. */
    public long changeTime;

    /** Sets the terms of a transfer that has no id yet. */
    public void setTerms(TransferType newType, int newAssetId, long newAmount, long newCorrectedId) {
        type = newType;
        assetId = newAssetId;
        amount = newAmount;
        correctedId = newCorrectedId;
        destinationId = 0;
        cost = 0;
        counted = false;
    }

    /** Returns whether the transfer has no final state yet. */
    public boolean isOpen() {
        return ExchangeTransfer.isOpen(state);
    }
}
