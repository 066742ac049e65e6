package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;

/**
 * A deposit or a withdrawal.
 *
 * @param id number of its first output
 * @param account account number
 * @param reference reference that the sender chose
 * @param type direction of the transfer
 * @param asset number of the asset
 * @param amount amount in the asset's smallest units
 * @param correctedId id of the transfer that this one corrects, or 0
 * @param state current state
 * @param requestTime time of the first output in microseconds
 * @param changeTime time of the last output in microseconds
 */
public record ExchangeTransfer(
        long id,
        int account,
        String reference,
        TransferType type,
        int asset,
        long amount,
        long correctedId,
        TransferState state,
        long requestTime,
        long changeTime) {}
