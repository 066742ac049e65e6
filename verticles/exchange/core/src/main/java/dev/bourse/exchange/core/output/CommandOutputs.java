package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedEncoder;
import dev.bourse.exchange.protocol.SnapshotMarkedEncoder;

/** Writes the outputs about rejected commands and snapshots as numbered SBE messages. */
public final class CommandOutputs {
    private final OutputNumbering numbering;
    private final RejectedEncoder rejected = new RejectedEncoder();
    private final SnapshotMarkedEncoder snapshotMarked = new SnapshotMarkedEncoder();

    public CommandOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void rejected( RejectReason reason, CommandSubject subject) {
        rejected.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .orderId(subject.orderId)
                .instrumentId(subject.instrumentId)
                .allowed(subject.allowed)
                .commandTemplateId(subject.templateId)
                .reason(reason);
        subject.clientId.write(numbering.buffer, rejected.offset() + RejectedEncoder.clientOrderIdEncodingOffset());
        rejected.accountId(subject.accountId);
        numbering.send(RejectedEncoder.BLOCK_LENGTH);
    }

    /** Writes the hash of the state, which already includes the number of this output. */
    public void snapshotMarked(long snapshotId, StateHashing hashing) {
        long number = numbering.next();
        long hash = hashing.stateHash();
        snapshotMarked
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(number)
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .snapshotId(snapshotId)
                .stateHash(hash);
        numbering.send(SnapshotMarkedEncoder.BLOCK_LENGTH);
    }

    /** Calculates the hash of the complete state. */
    @FunctionalInterface
    public interface StateHashing {
        long stateHash();
    }
}
