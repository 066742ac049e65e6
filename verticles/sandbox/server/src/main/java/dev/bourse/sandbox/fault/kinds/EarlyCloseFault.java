package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.simulator.crowd.DayShape;

/** The market closes hours before its usual time, as its calendar says. */
public final class EarlyCloseFault extends MarketClosure {
    private static final int SESSIONS_PER_YEAR = 260;

    public EarlyCloseFault() {
        super(fault("early-close")
                .priority(80)
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "the market closed early")
                .remedy(_ -> CloseFault.REMEDY));
    }

    /** A daylight saving change also makes a session an hour shorter. */
    @Override
    boolean suits(DayShape day, DayShape next) {
        return next.close() - next.open() - (day.close() - day.open()) > 60 * MINUTE;
    }

    /** At this time, a program that knows only the usual hours believes that the market is open. */
    @Override
    long during(DayShape day, DayShape next) {
        return day.close() + 10 * MINUTE;
    }

    @Override
    int sessionsAhead() {
        return SESSIONS_PER_YEAR;
    }
}
