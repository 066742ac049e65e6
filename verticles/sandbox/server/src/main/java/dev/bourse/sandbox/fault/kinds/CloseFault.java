package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;

/** The market closes, and opens on the next day. */
public final class CloseFault extends MarketClosure {
    static final String REMEDY = "Carry your position over to the new day, and check which orders are still open.";

    public CloseFault() {
        super(fault("close")
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "the market closed until the next day")
                .remedy(_ -> REMEDY));
    }
}
