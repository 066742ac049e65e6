package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultTrigger;

/** An order stays {@code pending_replace}, and keeps its old terms. */
public final class SlowReplaceFault extends PendingChange {
    public SlowReplaceFault() {
        super(fault("slow-replace")
                .on(FaultTrigger.REPLACE)
                .priority(15)
                .phrase(fault -> "your replace was accepted but stayed pending, so the old order "
                        + (fault.percent() > 0 ? "could still fill" : "could not be changed or cancelled"))
                .remedy(_ -> "Track both orders until the old one is replaced or the new one is rejected."));
    }
}
