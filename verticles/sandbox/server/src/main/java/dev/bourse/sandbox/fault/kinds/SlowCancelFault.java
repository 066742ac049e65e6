package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultTrigger;

/** An order stays {@code pending_cancel}, and keeps its shares and buying power. */
public final class SlowCancelFault extends PendingChange {
    public SlowCancelFault() {
        super(fault("slow-cancel")
                .on(FaultTrigger.CANCEL)
                .priority(3)
                .phrase(fault -> "your cancel was accepted but stayed pending, so the order "
                        + (fault.percent() > 0 ? "could still fill" : "still held its shares or buying power"))
                .remedy(_ -> "Wait until the order is cancelled or filled before reusing the shares. Until then, a"
                        + " sell order is rejected with \"insufficient qty available\"."));
    }
}
