package dev.bourse.crashtest.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A run with its verdict.
 *
 * @param findings the certain ones, the most telling one first
 * @param suspicions the others, which do not fail the run
 * @param baseline what later runs are compared with, if this one had no faults
 */
public record TrialResult(
        Trial trial,
        Duration took,
        Evidence evidence,
        List<CrashFinding> findings,
        List<CrashFinding> suspicions,
        Baseline baseline) {

    public boolean failed() {
        return !findings.isEmpty();
    }

    /** This run if it was cut short by a flood. Nothing else counts then, since the program could not finish. */
    public TrialResult flooded(String phrase) {
        CrashFinding flood = CrashFinding.of(CrashFinding.Kind.FLOOD, evidence.micros(), "your program " + phrase);
        return new TrialResult(trial, took, evidence, List.of(flood), List.of(), baseline);
    }

    /** The certain finding about a rule, if the run has broken it. */
    public Optional<CrashFinding> finding(String rule) {
        return findings.stream().filter(finding -> finding.rule().equals(rule)).findFirst();
    }

    /** This run without faults, with a baseline that also covers another baseline run. */
    public TrialResult alsoCovering(TrialResult other) {
        return new TrialResult(trial, took, evidence, findings, suspicions, baseline.with(other));
    }
}
