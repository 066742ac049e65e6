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
                        .remedy(_ ->
                                "It counts a pending order as open, and waits for the fill instead of a fixed time."),
                /* rejects= */ false);
    }
}
