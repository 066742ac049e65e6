package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.RejectedEncoder;
import dev.bourse.exchange.risk.Violation;

/** Writes the outputs about rejected commands and snapshots as numbered SBE messages. */
public final class CommandOutputs {
    private final OutputNumbering numbering;
    private final Violation violation;

    public CommandOutputs(OutputNumbering numbering, Violation violation) {
        this.violation = violation;
        this.numbering = numbering;
    }

    public void rejected(RejectReason reason, CommandSubject subject) {
        RejectedEncoder rejected = numbering
                .begin()
                .rejected()
                .orderId(subject.orderId)
                .instrumentId(subject.instrumentId)
                .allowed(subject.allowed)
                .commandTemplateId(subject.templateId)
                .reason(reason);
        subject.clientId.write(numbering.buffer, rejected.offset() + RejectedEncoder.clientOrderIdEncodingOffset());
        violation.moveTo(rejected.accountId(subject.accountId));
        numbering.send(rejected);
    }

    /** Writes the hash of the state, which already includes the number of this output. */
    public void snapshotMarked(long snapshotId, StateHashing hashing) {
        numbering.send(numbering.begin().snapshotMarked().snapshotId(snapshotId).stateHash(hashing.stateHash()));
    }

    /** Calculates the hash of the complete state. */
    @FunctionalInterface
    public interface StateHashing {
        long stateHash();
    }
}
