package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.ExchangeTransfer;

/** A deposit or a withdrawal, with its current state. Not thread-safe. */
public final class Transfer {
    private final long id;
    private final int account;
    private final String reference;
    private final Terms terms;
    private final long createdMicros;
    TransferState state;
    long updatedMicros;
    String reason = "";

    /**
     * What a transfer moves.
     *
     * @param amount in the smallest units of the asset
     * @param correctedId id of the transfer that this one corrects, or 0
     * @param destinationId number of the destination of a withdrawal, or 0
     */
    public record Terms(TransferType type, Asset asset, long amount, long correctedId, long destinationId) {}

    Transfer(long id, int account, String reference, Terms terms, TransferState state, long createdMicros) {
        this.id = id;
        this.account = account;
        this.reference = reference;
        this.terms = terms;
        this.state = state;
        this.createdMicros = createdMicros;
        updatedMicros = createdMicros;
    }

    /** The id that the exchange gave the transfer. */
    public long id() {
        return id;
    }

    public int account() {
        return account;
    }

    /** The reference that the sender chose. */
    public String reference() {
        return reference;
    }

    public Terms terms() {
        return terms;
    }

    public TransferState state() {
        return state;
    }

    /** When the transfer was requested, in microseconds since 1970 UTC. */
    public long createdMicros() {
        return createdMicros;
    }

    /** When the state was set, in microseconds since 1970 UTC. */
    public long updatedMicros() {
        return updatedMicros;
    }

    /** The reason for the last change, empty if none was given. */
    public String reason() {
        return reason;
    }

    /** Returns true if the transfer has no final state yet. */
    public boolean isOpen() {
        return ExchangeTransfer.isOpen(state);
    }
}
