package dev.bourse.platform.survey;

import dev.bourse.platform.latency.Breach;
import java.util.List;
import java.util.Set;

/** A query to all processes. Each one answers, so that the gateway knows when it has all answers. */
public sealed interface SurveyQuery {
    /** Asks for a {@link ProcessReport} with the meters of these names. */
    record Status(Set<String> meters) implements SurveyQuery {}

    /** Asks for a {@link LatencyReport} of the last seconds, with the meters of these names. */
    record Latency(int seconds, Set<String> meters) implements SurveyQuery {}

    /** Asks for the items of a hop in consecutive windows of 5 ms. */
    record Bursts(String hop, long firstWindow, int windows) implements SurveyQuery {
        /** The counts are empty if the hop ends in other processes. */
        public record Answer(List<Integer> counts) {}
    }

    /** Asks for all kept breaches, without their traffic. */
    record Breaches() implements SurveyQuery {
        /** The breaches of a process. */
        public record Answer(String process, List<Breach> breaches) {}
    }

    /** Asks for a {@link Breaches.Answer} with one breach and its traffic. */
    record Traffic(String process, long time) implements SurveyQuery {}

    /**
     * Asks for a {@link FixSessionReport.OfProcess} with the first sessions whose id is above {@code after}.
     *
     * @param logOut asks only for the session with the very next id, and logs it out
     */
    record FixSessions(long after, int limit, boolean logOut) implements SurveyQuery {}

    /** Stores a scan as an engine. Only the process that classifies partition 0 does so. */
    record DeployScan(String id, String scan, boolean replace, boolean publishFormula) implements SurveyQuery {

        /** The stored version, or else the rejected field and the reason. Unused values are empty. */
        public record Answer(String version, String field, String detail) {

            /** The answer of all other processes. */
            public static final Answer NONE = new Answer("", "", "");
        }
    }

    /** Ends one run of a process, if its own settings allow that. A restarted process is another run. */
    record Kill(String run) implements SurveyQuery {
        /** Whether this process ends. */
        public record Answer(boolean ends) {}
    }
}
