package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.InjectedFault;

/** The program is ended and started again with its files. The percentage says how much fills while it is down. */
abstract class ProcessFault extends InjectedFault {
    ProcessFault(FaultSpec spec) {
        super(spec.on(FaultTrigger.TRADING_AND_QUERIES)
                .percent(100, 0, 100)
                .traits(FaultTrait.ENDS_PROGRAM)
                .aimsAt(FaultSite::trades)
                .skippedIf(ProgramProfile::oneShot, "the bot exits on its own and saves no state to recover")
                .remedy(_ -> "Persist each client order ID before sending the order. At startup, query those orders"
                        + " and their fills before placing new ones."));
    }

    static boolean canEnd(CallInFlight call) {
        return call.venue().canEndProgram() && call.client().isAwaited();
    }
}
