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

    /** What has happened, as a clause addressed to the program's author. */
    public FaultSpec phrase(Function<Fault, String> clause) {
        phrase = Optional.of(clause);
        return this;
    }

    /** What a correct program does, in a sentence or two. */
    public FaultSpec remedy(Function<Fault, String> advice) {
        remedy = Optional.of(advice);
        return this;
    }

    /** Adds consequences that the search and the referee allow for. */
    public FaultSpec traits(FaultTrait... added) {
        traits.addAll(List.of(added));
        return this;
    }

    /** Of faults that are due at one event, the lowest acts first. The default is 0, and ties go by script order. */
    public FaultSpec precedence(int rank) {
        precedence = rank;
        return this;
    }

    /** The search tries low numbers first, so they belong to faults that often find bugs. Ties go by name. */
    public FaultSpec priority(int rank) {
        priority = rank;
        return this;
    }

    /** Limits the search to the actions at which the fault can have an effect. */
    public FaultSpec aimsAt(Predicate<FaultSite> sites) {
        aim = sites;
        return this;
    }

    /** Excludes programs from the search, with a reason that completes "Not tried, because". */
    public FaultSpec skippedIf(Predicate<ProgramProfile> unsuitable, String reason) {
        obstacle = program -> Optional.of(reason).filter(_ -> unsuitable.test(program));
        return this;
    }

    /** The fields that the search sets instead of their defaults. */
    public FaultSpec searchedWith(Function<ProgramProfile, Map<String, Object>> fields) {
        searchFields = fields;
        return this;
    }

    /** Makes the fault last so long in the search that a program on a busy machine runs into it. */
    public FaultSpec longerInSearch() {
        return searchedWith(_ -> Map.of("duration", "2s"));
    }

    /** Its position, from 1, in the draw of {@link FaultScript#ofSeed}. Adding a slot changes every existing seed. */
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
