package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.Interventions;
import io.vertx.core.Future;
import java.util.Optional;

/** Trading in an instrument is halted for a while. */
public final class HaltFault extends InjectedFault {

    public HaltFault() {
        super(fault("halt")
                .on(FaultTrigger.ORDER, FaultTrigger.CANCEL, FaultTrigger.REPLACE, FaultTrigger.MARKET_QUERY)
                .field("duration", "300ms")
                .precedence(3)
                .seedSlot(18)
                .traits(FaultTrait.BLOCKING)
                .longerInSearch()
                .aimsAt(FaultSite::trades)
                .phrase(_ -> "trading was halted")
                .remedy(_ -> RefusalFault.REMEDY));
    }

    @Override
    protected Future<?> beforeExecution(Fault fault, CallInFlight call) {
        return call.attempt(
                fault,
                () -> call.venue()
                        .inMarket(market -> market.call(driven -> halt(driven, call.symbol())))
                        .onSuccess(halted -> {
                            if (halted) {
                                call.lasting(fault).onComplete(_ -> resume(call));
                            }
                        }));
    }

    private static boolean halt(DrivenMarket market, String symbol) {
        boolean trades = market.phase(market.instrument(symbol)) == Phase.CONTINUOUS;
        if (trades) {
            new Interventions(market).halt(symbol, Optional.empty());
            market.markFaultHalt(symbol);
        }
        return trades;
    }

    private static void resume(CallInFlight call) {
        call.venue().inMarket(market -> market.call(driven -> driven.endFaultHalt(call.symbol())));
    }
}
