package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueError;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.FaultInjector;
import dev.bourse.sandbox.market.SandboxMarket;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/** The venue cannot be reached for ten minutes, while its market continues. */
public final class OutageFault extends ClockFault {
    private static final long LENGTH = 10 * MINUTE;

    public OutageFault() {
        super(fault("outage")
                .field("duration", "2s")
                .percent(-1, -50, 50)
                .traits(FaultTrait.BLOCKING)
                .aimsAt(FaultSite::placesOrder)
                .phrase(_ -> "the venue was unreachable for several minutes")
                .remedy(_ -> RefusalFault.REMEDY));
    }

    @Override
    public Optional<TimeJump> nextJump(TradingCalendar calendar, long now) {
        return Optional.of(new TimeJump(now, now, now + LENGTH, now + LENGTH));
    }

    @Override
    Future<Boolean> passTime(Fault fault, CallInFlight call) {
        call.venue().refuseDuring(fault, VenueError.UNAVAILABLE);
        // A connection that breaks immediately would take the response with it.
        call.venue().after(QUIET).onComplete(_ -> call.venue().abortStreams());
        return super.passTime(fault, call)
                .compose(passed ->
                        passed ? PriceJumpFault.jump(fault, call).otherwise(true) : Future.succeededFuture(false));
    }

    /** Requests are rejected, so they need not wait. */
    @Override
    <T> Future<T> jumping(FaultInjector venue, Function<SandboxMarket, Future<T>> jump) {
        return venue.inMarket(jump);
    }
}
