package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The last lines that a program has printed or logged, and its latest beliefs. Not thread-safe. */
public final class ProgramOutput {
    private static final int MAX_LINES = 5_000;
    private static final int MAX_BELIEFS = 10_000;

    private final Deque<PrintedLine> lines = new ArrayDeque<>();
    private final Map<AccountFigure, Belief> beliefs = new LinkedHashMap<>();
    private Optional<PrintedLine> unreadable = Optional.empty();
    private long beliefMicros;

    /** A line with its time on the wall clock. */
    public record PrintedLine(long micros, String text) {}

    /** Adds a line, which may push the oldest one out. */
    public void add(long micros, String text) {
        addLogged(micros, text);
        if (text.startsWith(Belief.PREFIX)) {
            beliefMicros = micros;
            Belief.parse(micros, text.strip())
                    .filter(_ -> beliefs.size() < MAX_BELIEFS)
                    .ifPresentOrElse(
                            belief -> beliefs.put(belief.figure(), belief),
                            () -> unreadable = Optional.of(lines.getLast()));
        }
    }

    /** Adds a line of a log file, which is never taken for a belief. */
    public void addLogged(long micros, String text) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.add(new PrintedLine(micros, text));
    }

    /** A program that is started again does not believe what it did in its last life. */
    public void forgetBeliefs() {
        beliefs.clear();
        unreadable = Optional.empty();
    }

    /** A copy that later lines do not change. */
    public ProgramOutput copy() {
        return masked(UnaryOperator.identity());
    }

    ProgramOutput masked(UnaryOperator<String> mask) {
        UnaryOperator<PrintedLine> ofLine = line -> new PrintedLine(line.micros(), mask.apply(line.text()));
        ProgramOutput copy = new ProgramOutput();
        lines.stream().map(ofLine).forEach(copy.lines::add);
        copy.beliefs.putAll(beliefs);
        copy.unreadable = unreadable.map(ofLine);
        copy.beliefMicros = beliefMicros;
        return copy;
    }

    public List<PrintedLine> lines() {
        return List.copyOf(lines);
    }

    /** The time at which the program last printed a belief, or 0. */
    long beliefMicros() {
        return beliefMicros;
    }

    /** The beliefs that have been wrong ever since the given time. A value such as {@code NaN} is always wrong. */
    Stream<CrashFinding> wrongBeliefs(AccountHistory history, ToLongFunction<Belief> since) {
        return Stream.concat(
                unreadable.stream()
                        .map(line -> CrashFinding.of(
                                CrashFinding.Kind.WRONG_BELIEF,
                                line.micros(),
                                "you printed '" + line.text()
                                        + "' instead of 'BELIEF position|open-orders [SYMBOL] NUMBER'")),
                beliefs.values().stream().flatMap(belief -> belief.check(history, since.applyAsLong(belief)).stream()));
    }
}
