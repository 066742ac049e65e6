package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.CallWatcher;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.SandboxClock;
import java.time.Duration;

/** The venue's clock falls behind the client's. */
public final class WrongClockFault extends InjectedFault {
    /** Small enough that the APIs, whose clock is correct, accept a client that has adjusted to the wrong clock. */
    private static final Duration LAG = Duration.ofSeconds(2);

    private static final long TOLERATED_AHEAD_MILLIS = 1_000;

    public WrongClockFault() {
        super(fault("wrong-clock")
                .on(FaultTrigger.ALL_REQUESTS)
                .field("duration", "300ms")
                .precedence(3)
                .seedSlot(16)
                .traits(FaultTrait.BLOCKING)
                .longerInSearch()
                .aimsAt(site -> site.on() != FaultTrigger.MARKET_QUERY)
                .skippedIf(ProgramProfile::atBroker, "broker APIs do not check timestamps")
                .phrase(_ -> "the venue's clock fell behind yours")
                .remedy(_ -> RefusalFault.REMEDY));
    }

    @Override
    protected boolean intercept(Fault fault, CallInFlight call) {
        if (call.parsed().signedMillis() == 0) {
            return false;
        }
        call.fire(fault);
        call.venue().unwatch(LaggingClock.class);
        call.venue().watch(new LaggingClock(call.venue().endOf(fault)));
        call.refuse(VenueError.TIMESTAMP_AHEAD);
        return true;
    }

    private record LaggingClock(long untilNanos) implements CallWatcher {

        @Override
        public boolean intercept(CallInFlight call) {
            SandboxClock clock = call.venue().venueClock();
            long age = clock.ageMillis(call.parsed().signedMillis(), clock.millis());
            boolean rejected = call.venue().nanos() < untilNanos && age < LAG.toMillis() - TOLERATED_AHEAD_MILLIS;
            if (rejected) {
                call.refuse(VenueError.TIMESTAMP_AHEAD);
            }
            return rejected;
        }

        @Override
        public String rewrite(CallInFlight call, String text) {
            return call.request().action() == Action.TIME && call.venue().nanos() < untilNanos
                    ? call.client().setBack(text, call.venue().forClient(LAG))
                    : text;
        }
    }
}
