package dev.bourse.exchange.core;

import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;

/** The terms and the state of one transfer. Reusable object. */
final class CoreTransfer {
    /** Number of the transfer's first output. */
    long id;

    TransferType type = TransferType.DEPOSIT;
    int assetId;
    long amount;
    /** Id of the transfer that this one corrects, or 0. */
    long correctedId;

    TransferState state = TransferState.REQUESTED;
    /** Time of the first output in microseconds. */
    long requestTime;
    /** Time of the last output in microseconds. */
    long changeTime;

    /** Sets the terms of a transfer that has no id yet. */
    void setTerms(TransferType newType, int newAssetId, long newAmount, long newCorrectedId) {
        type = newType;
        assetId = newAssetId;
        amount = newAmount;
        correctedId = newCorrectedId;
    }

    /** Returns whether the transfer is not paid or refused yet. */
    boolean isOpen() {
        return state == TransferState.REQUESTED || state == TransferState.APPROVED;
    }
}
