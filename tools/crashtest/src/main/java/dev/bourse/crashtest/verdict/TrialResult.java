package dev.bourse.crashtest.verdict;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        CrashFinding flood = CrashFinding.of(CrashFinding.Kind.FLOOD, evidence.micros(), "your bot " + phrase);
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

    /** This run with its findings of some kinds demoted to suspicions. */
    public TrialResult doubting(Predicate<CrashFinding.Kind> unreliable) {
        Map<Boolean, List<CrashFinding>> byCertainty = Stream.concat(findings.stream(), suspicions.stream())
                .map(each -> each.certainIf(!unreliable.test(each.kind())))
                .collect(Collectors.groupingBy(CrashFinding::certain));
        return new TrialResult(
                trial,
                took,
                evidence,
                byCertainty.getOrDefault(true, List.of()),
                byCertainty.getOrDefault(false, List.of()),
                baseline);
    }

    /** Whether it has exited before any order or fault. On a busy machine, a cold sandbox can let a request expire. */
    public boolean isFalseStart() {
        return evidence.connected()
                && !evidence.traded()
                && evidence.faultsMet().isEmpty()
                && findings.stream().anyMatch(finding -> finding.kind() == CrashFinding.Kind.ENDED);
    }
}
