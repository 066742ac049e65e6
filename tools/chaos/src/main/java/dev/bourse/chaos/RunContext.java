package dev.bourse.chaos;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The inputs of a scenario of any kind. It also records the scenario's steps and stalls. Safe for all threads. */
final class RunContext {
    /** The heap of each process under test. */
    static final int HEAP_MEGABYTES = 512;

    /** The longest wait for one step. It allows for a machine that is busy with other work. */
    static final long STEP_SECONDS = 300;

    private final Path folder;
    private final Size size;
    private final long seed;
    private final ClassArchives archives;
    private final Consumer<String> log;
    private final List<String> stalls = new CopyOnWriteArrayList<>();

    /**
     * @param folder an empty folder for the logs and the data
     * @param log receives a line for each event
     */
    RunContext(Path folder, Size size, long seed, Consumer<String> log) {
        this(folder, size, seed, ClassArchives.NONE, log);
    }

    RunContext(Path folder, Size size, long seed, ClassArchives archives, Consumer<String> log) {
        this.folder = folder.toAbsolutePath();
        this.size = size;
        this.seed = seed;
        this.archives = archives;
        this.log = log;
    }

    Path folder() {
        return folder;
    }

    Size size() {
        return size;
    }

    long seed() {
        return seed;
    }

    ClassArchives archives() {
        return archives;
    }

    void report(String line) {
        log.accept(line);
    }

    /** Waits for a condition. The scenario ends as stalled if it does not come true. */
    void await(String what, BooleanSupplier condition, Supplier<String> state) {
        if (!new Await().until(condition, STEP_SECONDS)) {
            throw abortAsStalled("waited " + STEP_SECONDS + " s in vain until " + what + "; " + state.get());
        }
    }

    /** Records a stall with the threads of all processes. The scenario goes on, but can no longer pass. */
    void stalled(String what) {
        stalls.add(what);
        report("STALLED: " + what);
        ThreadDumps.write(ProcessHandle.current(), folder, log);
    }

    /** Records a stall, and returns the exception that ends the scenario. */
    Verdict.Abort abortAsStalled(String what) {
        stalled(what);
        return new Verdict.Abort(Verdict.Kind.STALLED, what);
    }

    List<String> stalls() {
        return List.copyOf(stalls);
    }

    /** Runs a scenario, which returns the faults in its result. */
    Verdict verdictOf(Callable<List<String>> scenario) {
        try {
            List<String> faults = scenario.call();
            faults.forEach(this::report);
            if (!faults.isEmpty()) {
                return new Verdict(Verdict.Kind.WRONG, faults.getFirst());
            }
            return stalls.isEmpty() ? Verdict.EXACT : new Verdict(Verdict.Kind.STALLED, stalls.getFirst());
        } catch (Verdict.Abort aborted) {
            return stalls.isEmpty() ? aborted.verdict() : new Verdict(Verdict.Kind.STALLED, stalls.getFirst());
        } catch (Exception | Error failed) {
            StringWriter trace = new StringWriter();
            failed.printStackTrace(new PrintWriter(trace));
            report(trace.toString());
            return new Verdict(Verdict.Kind.WRONG, failed.toString());
        }
    }
}
