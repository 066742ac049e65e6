package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import java.util.List;
import java.util.stream.Stream;

/** An order trades while its cancel is on the way. */
public final class FillCrossesCancelFault extends CrossingFill {

    public FillCrossesCancelFault() {
        super(fault("fill-crosses-cancel")
                .on(FaultTrigger.CANCEL)
                .seedSlot(5)
                .seededTwice()
                .priority(3)
                .phrase(fault -> "your cancel crossed a " + (fault.percent() < 100 ? "partial fill" : "fill")));
    }

    @Override
    public List<Fault> followUps(Fault fault, ProgramProfile program) {
        return Stream.of("missing-report", "doubled-report", "late-report")
                .filter(_ -> program.hasReports())
                .map(name -> named(name).at(FaultTrigger.FILL, 1, program))
                .toList();
    }
}
