package dev.bourse.crashtest.search;

import dev.bourse.crashtest.search.SearchAgenda.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How far a search has come. Steps are identified by name, because another baseline can give them other seeds.
 *
 * @param done the result of each completed step
 * @param met the names of the faults that the program has run into
 * @param pending the single faults that are still to try
 * @param findings the failures and suspicions, as they were printed
 */
public record SearchCheckpoint(Map<String, Fate> done, Set<String> met, List<Step> pending, List<String> findings) {
    /** A search that has not begun. */
    public static final SearchCheckpoint START = new SearchCheckpoint(Map.of(), Set.of(), List.of(), List.of());

    /** What has become of a step. */
    public enum Fate {
        PASSED,
        FAILED,
        /** The program has not run into the fault. */
        MISSED,
        /** The search has ended before the step was complete. */
        UNTRIED
    }

    /** The applicable faults that the program has never met, and that a pending step would try. */
    public List<String> untried() {
        return pending.stream()
                .map(Step::faultName)
                .filter(name -> !met.contains(name))
                .distinct()
                .toList();
    }

    public long count(Fate fate) {
        return done.values().stream().filter(fate::equals).count();
    }
}
