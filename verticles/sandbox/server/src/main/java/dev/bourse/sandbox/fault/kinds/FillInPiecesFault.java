package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite.Trait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.HouseFaults;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Supplier;

/** An order is filled in many small trades. */
public final class FillInPiecesFault extends InjectedFault {

    public FillInPiecesFault() {
        super(fault("fill-in-pieces")
                .on(FaultTrigger.ORDER)
                .percent(50, 1, 100)
                .field("pieces", 10)
                .precedence(4)
                .seedSlot(7)
                .priority(20)
                .aimsAt(site -> !site.is(Trait.STOP))
                .phrase(_ -> "your order was filled in small pieces")
                .remedy(_ -> DoubledReportFault.REMEDY));
    }

    /** A taker must find the pieces in the book, while a resting order gets them after its response. */
    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        Promise<Void> ready = Promise.promise();
        Supplier<Future<Boolean>> inPieces = () -> call.venue()
                .inMarket(
                        market -> new HouseFaults(market).offerPieces(call.request(), fault.percent(), fault.pieces()))
                .onSuccess(_ -> ready.tryComplete())
                .compose(offered -> finish(fault, call, offered));
        call.attempt(fault, inPieces).onComplete(_ -> ready.tryComplete());
        return ready.future();
    }

    private static Future<Boolean> finish(Fault fault, CallInFlight call, List<Long> offered) {
        return call.concluded()
                .compose(order -> offered.isEmpty()
                        ? call.fill(order, fault)
                        : call.venue()
                                .inMarket(market -> new HouseFaults(market).withdrawPieces(call.symbol(), offered)));
    }
}
