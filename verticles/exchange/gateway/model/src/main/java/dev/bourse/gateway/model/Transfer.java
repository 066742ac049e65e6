package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.ExchangeTransfer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A deposit or a withdrawal, with its current state. Not thread-safe. */
public final class Transfer {
    private final long id;
    private final int account;
    private final String reference;

    private final long createdMicros;
    Terms terms;
    TransferState state;
    long updatedMicros;
    String reason = "";
    Position.Origin origin = Position.Origin.NONE;
    /** The asset of the cost, if there is one. */
    @Nullable
    Asset costAsset;

    /**
     * What a transfer moves.
     *
     * @param amount in the smallest units of the asset
     * @param correctedId id of the transfer that this one corrects, or 0
     * @param destinationId number of the destination of a withdrawal, or 0
     * @param cost what deposited shares have cost, or 0
     */
    public record Terms(TransferType type, Asset asset, long amount, long correctedId, long destinationId, long cost) {
        /** A split changes the amount, and a change of symbol the asset. */
        Terms with(Asset newAsset, long newAmount) {
            return new Terms(type, newAsset, newAmount, correctedId, destinationId, cost);
        }
    }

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

    /** The cost of deposited shares as a decimal number. Empty if the sender did not give one. */
    public Optional<String> cost() {
        return Optional.ofNullable(costAsset).map(money -> money.text(terms.cost));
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
