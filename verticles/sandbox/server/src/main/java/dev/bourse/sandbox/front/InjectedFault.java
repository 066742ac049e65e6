package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.market.DrivenMarket;
import io.vertx.core.Future;
import java.util.function.BooleanSupplier;

/**
 * The base class for implementing a fault. Override the hooks that you need, which are listed in request lifecycle
 * order. They run on the front's Vert.x context, so they must not block, and are called whenever the fault is due until
 * one of them fires it.
 */
public abstract class InjectedFault extends FaultKind {
    protected InjectedFault(FaultSpec spec) {
        super(spec);
    }

    static InjectedFault of(Fault fault) {
        return (InjectedFault) fault.kind();
    }

    /**
     * Validates a fault whose trigger is the start. Unlike the other hooks, it runs on the market's thread.
     *
     * @param path the fault's position for error messages, such as {@code script[2]}
     * @return the effect, which runs once the whole script is valid, and returns whether it changed anything
     */
    protected BooleanSupplier prepareAccount(Fault fault, DrivenMarket market, int account, String path) {
        return () -> false;
    }

    /** Called once when a script with this type is set, so that it can watch requests at which it is not due. */
    protected void arm(FaultInjector venue) {}

    /** Return true to stop the request from reaching the venue. The fault must then complete the call itself. */
    protected boolean intercept(Fault fault, CallInFlight call) {
        return false;
    }

    /** The request is forwarded when the result completes. */
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        return Future.succeededFuture();
    }

    /** The venue has accepted the request. The response is held back until the result completes. */
    protected Future<?> afterExecution(Fault fault, CallInFlight call, VenueAnswer answer) {
        return Future.succeededFuture();
    }

    /** Return true if the fault completes an accepted call itself, replacing the normal response. */
    protected boolean respond(Fault fault, CallInFlight call, VenueAnswer answer) {
        return false;
    }

    /**
     * Called after a forwarded call completes, with any outcome. Return true to defer other faults that use this hook
     * to the next event.
     */
    protected boolean afterResponse(Fault fault, CallInFlight call) {
        return false;
    }

    /** Called after an accepted call completes. */
    protected void afterAcceptance(Fault fault, CallInFlight call, VenueAnswer answer) {}

    /** Acts on the connection that is about to carry a message, even during a gap. */
    protected void onStream(Fault fault, MessageInFlight message) {}

    /** Acts on a message that has not been lost. */
    protected void onMessage(Fault fault, MessageInFlight message) {}
}
