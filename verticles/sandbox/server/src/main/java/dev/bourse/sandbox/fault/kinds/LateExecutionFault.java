package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.CallWatcher;
import dev.bourse.sandbox.front.InjectedFault;
import io.vertx.core.Promise;

/** An order times out, and is executed when a later order or query has overtaken it. */
public final class LateExecutionFault extends InjectedFault {

    public LateExecutionFault() {
        super(fault("late-execution")
                .on(FaultTrigger.ORDER)
                .field("duration", "2s")
                .precedence(6)
                .priority(20)
                .skippedIf(ProgramProfile::fast, "they require normal clock speed")
                .phrase(_ -> "your order timed out and was executed later")
                .remedy(LostAnswerFault::remedy));
    }

    @Override
    protected boolean intercept(Fault fault, CallInFlight call) {
        call.fire(fault);
        Promise<Void> turn = Promise.promise();
        call.venue().watch(new Overtaking(turn));
        call.venue().after(fault.duration()).onComplete(_ -> turn.tryComplete());
        call.client().postpone(turn::tryComplete);
        call.venue()
                .track(turn.future()
                        .compose(_ -> call.client().forward())
                        .onSuccess(call::note)
                        .mapEmpty());
        call.fail(Outcome.UNKNOWN, VenueError.TIMEOUT);
        return true;
    }

    private record Overtaking(Promise<Void> turn) implements CallWatcher {

        @Override
        public void arrived(CallInFlight later) {
            if (later.request().action() == Action.ORDER || later.request().asksForOrders()) {
                later.concluded().onComplete(_ -> turn.tryComplete());
            }
        }
    }
}
