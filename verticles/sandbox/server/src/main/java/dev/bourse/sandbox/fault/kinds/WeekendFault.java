package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.simulator.crowd.DayShape;

/** The market closes on a Friday, and opens on Monday. */
public final class WeekendFault extends MarketClosure {

    public WeekendFault() {
        super(fault("weekend")
                .priority(80)
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "a weekend passed")
                .remedy(_ -> CloseFault.REMEDY));
    }

    @Override
    boolean suits(DayShape day, DayShape next) {
        return next.open() - day.close() >= WEEKEND;
    }
}
