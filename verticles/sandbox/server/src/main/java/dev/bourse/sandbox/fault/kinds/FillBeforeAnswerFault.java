package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import io.vertx.core.Future;
import java.time.Duration;

/** An order trades, and the report overtakes the response. */
public final class FillBeforeAnswerFault extends InjectedFault {
    /** A client may have a connection for reports without having subscribed to them. */
    private static final Duration MAX_WAIT_FOR_REPORT = Duration.ofSeconds(2);

    public FillBeforeAnswerFault() {
        super(fault("fill-before-answer")
                .on(FaultTrigger.ORDER)
                .field("duration", "100ms")
                .percent(100, 1, 100)
                .seedSlot(4)
                .seededTwice()
                .priority(2)
                .longerInSearch()
                .aimsAt(site -> site.is(Trait.RESTING) || (site.program().hasReports() && !site.is(Trait.STOP)))
                .phrase(_ -> "a fill arrived before the response to your order")
                .remedy(_ -> "Track orders by client order ID, so that you can handle a report that arrives before"
                        + " the response."));
    }

    @Override
    protected Future<?> afterExecution(Fault fault, CallInFlight call, VenueAnswer answer) {
        return call.attempt(
                fault, () -> call.fill(answer.orderId(), fault).compose(traded -> awaitReport(fault, call, traded)));
    }

    /** An order that has already traded needs no fill. Its response only has to wait for its report. */
    private static Future<Boolean> awaitReport(Fault fault, CallInFlight call, boolean traded) {
        Future<Void> reported = call.fillReported();
        boolean listens = call.venue().streams().stream()
                .anyMatch(stream -> stream.protocol().hasReports());
        Future<?> passed = traded && listens
                ? Future.any(reported, call.venue().after(MAX_WAIT_FOR_REPORT))
                : Future.succeededFuture();
        return passed.compose(_ -> call.lasting(fault)).map(_ -> traded || reported.isComplete());
    }

    /** Without a stream of reports, an early fill races with nothing. */
    @Override
    public int priority(ProgramProfile program) {
        return program.hasReports() ? super.priority(program) : FaultSpec.NORMAL_PRIORITY;
    }
}
