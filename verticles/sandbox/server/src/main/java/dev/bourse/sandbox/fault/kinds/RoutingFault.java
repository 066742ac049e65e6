package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import io.vertx.core.Future;

/** A broker accepts a request, which then stays pending for the fault's duration. */
abstract class RoutingFault extends InjectedFault {
    private final boolean rejects;

    RoutingFault(FaultSpec spec, boolean rejects) {
        super(spec.traits(FaultTrait.BLOCKING)
                .skippedIf(program -> !program.atBroker(), "only broker APIs have pending requests"));
        this.rejects = rejects;
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        if (call.client().route(new Transit(fault.duration(), rejects))) {
            var _ = call.attempt(
                    fault,
                    () -> call.acceptance().map(accepted -> {
                        // A mass cancel or liquidation may find nothing to do.
                        boolean pending = accepted.filter(
                                        answer -> !answer.text().equals("[]"))
                                .isPresent();
                        if (pending) {
                            whilePending(fault, call);
                        }
                        return pending;
                    }));
        }
        return Future.succeededFuture();
    }

    /** Called when the request has become pending. */
    void whilePending(Fault fault, CallInFlight call) {}
}
