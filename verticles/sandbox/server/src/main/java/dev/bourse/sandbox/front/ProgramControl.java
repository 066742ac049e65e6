package dev.bourse.sandbox.front;

import dev.bourse.sandbox.fault.Fault;
import java.util.concurrent.CompletionStage;

/** The process of a trader's program, as the faults {@code kill} and {@code restart} need it. */
@FunctionalInterface
public interface ProgramControl {
    /** Begins to end the program, without blocking. Completes on any thread, when all its processes are gone. */
    CompletionStage<Void> end(Fault fault);
}
