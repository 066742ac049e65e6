package dev.bourse.sandbox.fault.kinds;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.FaultInjector;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.MarketBlueprint;
import dev.bourse.sandbox.market.SandboxMarket;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** After a response, the market and the program's clock jump ahead. Times are microseconds since 1970. */
public abstract class ClockFault extends InjectedFault {
    static final long MINUTE = TimeUnit.MINUTES.toMicros(1);
    static final long DAY = TimeUnit.DAYS.toMicros(1);
    static final int DAYS_AHEAD = 21;

    /** How long a fast program must have had all its responses before its timers jump, if it ever pauses. */
    static final Duration QUIET = Duration.ofMillis(20);

    private static final int MAX_LOOKS_FOR_QUIET = 25;

    ClockFault(FaultSpec spec) {
        super(spec.on(FaultTrigger.TRADING_AND_QUERIES).traits(FaultTrait.ON_TIME));
    }

    /** The next jump, if the calendar has one. */
    public abstract Optional<TimeJump> nextJump(TradingCalendar calendar, long now);

    /** Why the fault cannot happen in this market, or empty if it can. */
    public Optional<String> timeObstacle(MarketBlueprint market, long now) {
        if (market.isRecorded()) {
            return Optional.of("a recording cannot skip time");
        }
        return nextJump(market.calendar(), now).isPresent()
                ? Optional.empty()
                : Optional.of(whyNoJump(market.calendar()));
    }

    String whyNoJump(TradingCalendar calendar) {
        return "the " + calendar.name() + " calendar has no such market closure";
    }

    /** Runs on the market's thread before the jump. False cancels the jump. */
    boolean beforeJump(Fault fault, DrivenMarket market, String symbol, TimeJump jump) {
        return true;
    }

    /** Runs on the market's thread when the clock has reached {@link TimeJump#during}. */
    void duringJump(Fault fault, DrivenMarket market, String symbol) {}

    @Override
    protected final boolean afterResponse(Fault fault, CallInFlight call) {
        call.attempt(fault, () -> passTime(fault, call));
        return true;
    }

    /** Yields whether the clock has jumped. */
    Future<Boolean> passTime(Fault fault, CallInFlight call) {
        return quiet(call.venue(), MAX_LOOKS_FOR_QUIET)
                .compose(_ -> jumping(call.venue(), market -> begin(fault, market, call.symbol())))
                .onSuccess(begun -> begun.ifPresent(jump ->
                        call.lasting(fault).onComplete(_ -> jumping(call.venue(), market -> end(market, jump)))))
                .map(Optional::isPresent);
    }

    /** Requests wait for a jump, since they would time out on a slow machine. */
    <T> Future<T> jumping(FaultInjector venue, Function<SandboxMarket, Future<T>> jump) {
        Future<T> done = venue.inMarket(jump);
        venue.holdRequests(() -> done);
        return done;
    }

    private Future<Optional<TimeJump>> begin(Fault fault, SandboxMarket market, String symbol) {
        return market.call(driven -> {
            Optional<TimeJump> next = market.sharedTime()
                    .flatMap(now -> nextJump(driven.blueprint().calendar(), now))
                    .filter(jump -> beforeJump(fault, driven, symbol, jump));
            next.ifPresent(jump -> {
                market.jumpTo(jump.during());
                duringJump(fault, driven, symbol);
            });
            return next;
        });
    }

    private static Future<TimeJump> end(SandboxMarket market, TimeJump jump) {
        return market.call(_ -> {
            market.jumpTo(jump.after());
            return jump;
        });
    }

    /** The timers of a fast program jump with its clock, so a request in flight would time out. */
    private static Future<Void> quiet(FaultInjector venue, int looks) {
        return venue.venueClock().speed() == 1 || looks == 0
                ? Future.succeededFuture()
                : venue.staysIdle(QUIET).compose(idle -> idle ? Future.succeededFuture() : quiet(venue, looks - 1));
    }
}
