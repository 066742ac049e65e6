package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultTrigger;

/** An order trades while its replace is on the way. */
public final class FillCrossesReplaceFault extends CrossingFill {

    public FillCrossesReplaceFault() {
        super(fault("fill-crosses-replace")
                .on(FaultTrigger.REPLACE)
                .seedSlot(6)
                .priority(20)
                .phrase(fault -> "your replace crossed a " + (fault.percent() < 100 ? "partial fill" : "fill")));
    }
}
