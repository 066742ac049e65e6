package dev.bourse.gateway.backoffice.routing.algorithm;

import dev.bourse.gateway.backoffice.routing.venue.ChildOrder;
import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import dev.bourse.platform.http.problem.ErrorCode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An order that an algorithm executes in slices. At most one slice works at a time, and the next one waits for its
 * final result. So the order never trades more than its quantity. Not thread-safe.
 */
public final class ParentOrder {
    private static final long SECOND = 1_000_000;
    /** The time that a slice has to reach its venue. It includes the difference of the clocks. */
    private static final long ARRIVAL = 3 * SECOND;
    /** A slice that is later than this was delayed by an outage. */
    private static final long LATE = 5 * SECOND;
    /** A waiting order takes a step this often, to notice a mass cancel or the loss of the right to trade. */
    private static final long CHECK = 5 * SECOND;

    private static final int MAX_SWEEPS = 3;

    private final ParentInstruction instruction;
    private ParentTerms terms;
    private Status status;
    private String reason;
    private FillTotals filled;
    private int decisions;
    private long next;
    private SliceSchedule schedule;
    private Optional<WorkingSlice> working;

    /** Only a running order sends slices. All states after the second one are final. */
    public enum Status {
        RUNNING,
        PAUSED,
        FILLED,
        CANCELLED,
        EXPIRED,
        FAILED
    }

    /**
     * The progress of an order.
     *
     * @param reason a code for the last obstacle, or empty
     * @param decisions the number of the latest routing decision
     * @param next the earliest time of the next slice
     */
    public record Progress(
            Status status,
            String reason,
            FillTotals filled,
            int decisions,
            long next,
            SliceSchedule schedule,
            Optional<WorkingSlice> working) {}

    public ParentOrder(ParentInstruction instruction, ParentTerms terms, Progress progress) {
        this.instruction = instruction;
        this.terms = terms;
        status = progress.status();
        reason = progress.reason();
        filled = progress.filled();
        decisions = progress.decisions();
        next = progress.next();
        schedule = progress.schedule();
        working = progress.working();
    }

    /** A new order. */
    public static ParentOrder of(ParentInstruction instruction, ParentTerms terms) {
        SliceSchedule schedule = SliceSchedule.from(instruction.start(), BigDecimal.ZERO);
        return new ParentOrder(
                instruction,
                terms,
                new Progress(Status.RUNNING, "", FillTotals.NONE, 0, instruction.start(), schedule, Optional.empty()));
    }

    public ParentInstruction instruction() {
        return instruction;
    }

    public ParentTerms terms() {
        return terms;
    }

    /** The current state. */
    public Progress progress() {
        return new Progress(status, reason, filled, decisions, next, schedule, working);
    }

    /** Returns true if the order runs or is paused. */
    public boolean isOpen() {
        return status == Status.RUNNING || status == Status.PAUSED;
    }

    /** When the order needs its next step, empty if it never does. */
    public OptionalLong due(long now) {
        if (working.isPresent()) {
            long left = working.get().deadline() - now;
            return OptionalLong.of(now + (left > 0 ? Math.min(left, SECOND) : SECOND));
        }
        long planned = status == Status.PAUSED ? terms.end() : Math.min(next, terms.end());
        return isOpen() ? OptionalLong.of(Math.min(planned, now + CHECK)) : OptionalLong.empty();
    }

    /**
     * Advances the time, and returns the quantity to place now. It can be 0.
     *
     * @param volume the instrument's volume after the sequence {@code since}
     */
    public BigDecimal slice(long now, long since, BigDecimal volume) {
        conclude(now);
        if (status != Status.RUNNING || working.isPresent() || now < next) {
            return BigDecimal.ZERO;
        }
        if (now - next > LATE) {
            schedule = SliceSchedule.from(now, filled.quantity());
        }
        schedule = schedule.observe(since, volume);
        next = schedule.intervalEnd(terms, now);
        if (next == terms.end() && instruction.algorithm() != Algorithm.ICEBERG) {
            // No later interval can make up for a shortfall in the last one, so it is retried sooner.
            next = now + terms.interval() / 4;
        }
        return schedule.shortfall(instruction, terms, filled.quantity(), now);
    }

    /** Records the child orders of a slice. Returns false if there are none and the order just waits. */
    public boolean decide(List<ChildOrder> children, long now, long sequence) {
        if (!children.isEmpty()) {
            long deadline = instruction.algorithm() == Algorithm.ICEBERG ? next : now + ARRIVAL;
            working = Optional.of(new WorkingSlice(children, deadline, sequence, filled, false));
            reason = "";
        } else if (instruction.algorithm() == Algorithm.SWEEP) {
            stop(Status.EXPIRED, "no-liquidity");
        } else {
            reason = "no-liquidity";
            return false;
        }
        decisions++;
        return true;
    }

    /** Records the results of a decision's child orders. Returns false if their final results were already recorded. */
    public boolean report(int decision, List<ChildResult> results, long now) {
        if (decision != decisions || working.isEmpty()) {
            return false;
        }
        WorkingSlice slice = working.get();
        FillTotals reported = results.stream().map(ChildResult::filled).reduce(slice.filledBefore(), FillTotals::plus);
        if (reported.quantity().compareTo(filled.quantity()) > 0) {
            filled = reported;
        }
        if (results.stream().noneMatch(result -> result.status() == ChildResult.Status.WORKING)) {
            working = Optional.empty();
            results.forEach(this::react);
            conclude(now);
            if (instruction.algorithm() == Algorithm.SWEEP && !sweepsAgain(slice, results)) {
                stop(Status.EXPIRED, reason);
            }
        }
        return true;
    }

    /** Sets new terms, and plans the rest of the order with them. */
    public void change(ParentTerms changed, long now) {
        if (!changed.equals(terms)) {
            terms = changed;
            working = working.map(WorkingSlice::withdraw);
            replan(now);
            conclude(now);
        }
    }

    /** Continues a paused order. */
    public void resume(long now) {
        if (status == Status.PAUSED) {
            status = Status.RUNNING;
            reason = "";
            replan(now);
        }
    }

    /** Pauses or ends an open order, and withdraws its resting slice. */
    public void stop(Status stopped, String why) {
        if (isOpen()) {
            status = stopped;
            reason = why;
            working = working.map(WorkingSlice::withdraw);
        }
    }

    /** Keeps the time of the next slice if the terms allow it, so that changes cause no further slices. */
    private void replan(long now) {
        long earliest = Math.max(now, instruction.start());
        long kept = Math.clamp(next, earliest, earliest + terms.interval());
        next = terms.end() - kept < terms.interval() / 2 ? earliest : kept;
        schedule = SliceSchedule.from(next, filled.quantity());
    }

    /** A sweep is routed again if it did not arrive, or if others took the levels that it had seen. */
    private boolean sweepsAgain(WorkingSlice slice, List<ChildResult> results) {
        BigDecimal expected = slice.children().stream()
                .map(ChildOrder::quantity)
                .reduce(slice.filledBefore().quantity(), BigDecimal::add);
        return results.stream().anyMatch(result -> result.status() == ChildResult.Status.MISSED)
                || (filled.quantity().compareTo(expected) < 0 && decisions < MAX_SWEEPS);
    }

    private void react(ChildResult result) {
        switch (result.status()) {
            case WORKING, DONE, MISSED -> {}
            case DEFERRED -> reason = result.reason();
            case REJECTED ->
                stop(instruction.algorithm() == Algorithm.SWEEP ? Status.FAILED : Status.PAUSED, result.reason());
            case UNKNOWN -> {
                status = Status.FAILED;
                reason = ErrorCode.UNKNOWN_OUTCOME.wireName();
            }
        }
    }

    private void conclude(long now) {
        if (working.isPresent()) {
            return;
        }
        if (filled.quantity().compareTo(terms.quantity()) >= 0) {
            stop(Status.FILLED, "");
        } else if (now >= terms.end()) {
            stop(Status.EXPIRED, reason);
        }
    }
}
