package dev.bourse.sandbox.fault.kinds;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.simulator.crowd.DayShape;
import java.util.Optional;
import java.util.stream.LongStream;

/** Midnight UTC passes while the market is open. */
public final class MidnightFault extends ClockFault {

    public MidnightFault() {
        super(fault("midnight")
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "midnight passed")
                .remedy(_ -> CloseFault.REMEDY));
    }

    @Override
    public Optional<TimeJump> nextJump(TradingCalendar calendar, long now) {
        return LongStream.rangeClosed(1, DAYS_AHEAD)
                .map(days -> (now / DAY + days) * DAY)
                .filter(midnight -> DayShape.next(calendar, midnight).open() <= midnight)
                .mapToObj(midnight ->
                        new TimeJump(DayShape.next(calendar, midnight - 1).open(), midnight, midnight, midnight))
                .findFirst();
    }

    @Override
    String whyNoJump(TradingCalendar calendar) {
        return "the market is closed at midnight UTC";
    }
}
