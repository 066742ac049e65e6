package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrigger;

/** A new order stays {@code pending_new}, and cannot trade yet. */
public final class SlowAcceptanceFault extends RoutingFault {
    public SlowAcceptanceFault() {
        super(
                fault("slow-acceptance")
                        .on(FaultTrigger.ORDER)
                        .field("duration", "3s")
                        .priority(10)
                        .aimsAt(FaultSite::trades)
                        .phrase(_ -> "your order stayed pending before it reached the exchange")
                        .remedy(_ -> "Treat a pending order as open, and wait until it actually fills."),
                /* rejects= */ false);
    }
}
