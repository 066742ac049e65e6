package dev.bourse.sandbox.fault;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The declarative part of a {@link FaultKind}. The name, triggers, phrase and remedy are required. */
public final class FaultSpec {
    /** The search priority of a fault that sets none. Priorities run from 1, which is tried first, to 100. */
    public static final int NORMAL_PRIORITY = 50;

    final String name;
    final Map<String, Object> defaults = new HashMap<>();
    final Set<FaultTrait> traits = EnumSet.noneOf(FaultTrait.class);
    List<FaultTrigger> triggers = List.of();
    Optional<Function<Fault, String>> phrase = Optional.empty();
    Optional<Function<Fault, String>> remedy = Optional.empty();
    Predicate<FaultSite> aim = _ -> true;
    Function<ProgramProfile, Optional<String>> obstacle = _ -> Optional.empty();
    Function<ProgramProfile, Map<String, Object>> searchFields = _ -> Map.of();
    int minPercent;
    int maxPercent;
    int precedence;
    int priority = NORMAL_PRIORITY;
    int seedSlot;
    boolean seededTwice;

    FaultSpec(String name) {
        this.name = name;
    }

    /** The events that can trigger the fault. The first is the default. */
    public FaultSpec on(FaultTrigger... events) {
        return on(List.of(events));
    }

    /** The events that can trigger the fault. The first is the default. */
    public FaultSpec on(List<FaultTrigger> events) {
        triggers = events;
        return this;
    }

    /** Accepts a field of {@link Fault} in scripts, such as {@code duration} with the default {@code 2s}. */
    public FaultSpec field(String field, Object defaultValue) {
        defaults.put(field, defaultValue);
        return this;
    }

    /** Accepts the field {@code percent}. A range with both signs excludes 0. */
    public FaultSpec percent(int defaultValue, int min, int max) {
        defaults.put("percent", defaultValue);
        minPercent = min;
        maxPercent = max;
        return this;
    }

    /** Describes what happened, as a lowercase clause without a period: "your cancel crossed a fill". */
    public FaultSpec phrase(Function<Fault, String> clause) {
        phrase = Optional.of(clause);
        return this;
    }

    /** Tells the bot's author how to fix the bug, in one or two imperative sentences. */
    public FaultSpec remedy(Function<Fault, String> advice) {
        remedy = Optional.of(advice);
        return this;
    }

    /** Adds consequences that the search and the referee allow for. */
    public FaultSpec traits(FaultTrait... added) {
        traits.addAll(List.of(added));
        return this;
    }

    /** Orders faults that are due at the same event, lowest first. The default is 0, and ties use script order. */
    public FaultSpec precedence(int rank) {
        precedence = rank;
        return this;
    }

    /**
     * Sets the search order, from 1 (first) to 100. Use low numbers for faults that often find bugs. Ties are sorted by
     * name.
     */
    public FaultSpec priority(int rank) {
        priority = rank;
        return this;
    }

    /** Limits the search to the actions at which the fault can have an effect. */
    public FaultSpec aimsAt(Predicate<FaultSite> sites) {
        aim = sites;
        return this;
    }

    /** Excludes bots from the search, with a reason that completes "Skipped because". */
    public FaultSpec skippedIf(Predicate<ProgramProfile> unsuitable, String reason) {
        obstacle = program -> Optional.of(reason).filter(_ -> unsuitable.test(program));
        return this;
    }

    /** The fields that the search sets instead of their defaults. */
    public FaultSpec searchedWith(Function<ProgramProfile, Map<String, Object>> fields) {
        searchFields = fields;
        return this;
    }

    /** Extends the duration to 2 s in the search, so that a bot on a busy machine still encounters the fault. */
    public FaultSpec longerInSearch() {
        return searchedWith(_ -> Map.of("duration", "2s"));
    }

    /** Sets the fault's slot, from 1, in {@link FaultScript#ofSeed}. Adding a slot changes every existing seed. */
    public FaultSpec seedSlot(int slot) {
        seedSlot = slot;
        return this;
    }

    /** Marks a costly race condition, which seeds draw twice as often as other faults. */
    public FaultSpec seededTwice() {
        seededTwice = true;
        return this;
    }
}
