package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.crashtest.CrashTest;
import dev.bourse.crashtest.ProgramClock;
import dev.bourse.crashtest.SandboxPool;
import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.CrashFinding.Kind;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.FaultScript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BotPairsIT {
    private static final SandboxPool SANDBOXES = BotPair.sandboxes(_ -> {});
    private static final Baseline FINITE = Baseline.unknown(Optional.of(Lifetime.FINITE));
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration USUAL = RunRules.DEFAULTS.duration();

    /** The findings of the bots that run until they are stopped. */
    private static final Set<Kind> ENDLESS = Set.of(Kind.LOST_STOP, Kind.STOPPED);

    @AfterAll
    static void stop() throws IOException {
        SANDBOXES.close();
    }

    /** Each run starts Node.js with ccxt, so the integration tier has one pair. */
    static List<BotPair> pairs() {
        return BotPair.ALL.stream()
                .filter(pair -> Boolean.getBoolean("bourse.all") || pair.name().equals("retry"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void oneFaultCatchesTheBotAndSparesItsTwin(BotPair pair) {
        assumeTrue(!pair.movesClock() || ProgramClock.library().isPresent(), ProgramClock.MISSING);
        Trial trial = new Trial(1, FaultScript.read(List.of(pair.fault())).faults(), true);
        boolean endless = ENDLESS.contains(pair.finding());
        CrashTest fixed = pair.test(SANDBOXES, "-fixed.js", endless ? rules(USUAL, LONG) : rules(LONG, LONG), 1);
        Optional<Lifetime> lifetime = Optional.of(endless ? Lifetime.ENDLESS : Lifetime.FINITE);
        Baseline baseline = pair.finding().isRelative()
                ? fixed.completeBaseline(fixed.runWithoutFaults(trial, lifetime), lifetime)
                        .baseline()
                : FINITE;

        TrialResult twin = fixed.run(trial, baseline);
        TrialResult bot = pair.test(SANDBOXES, ".js", rulesOfBot(pair), 1).run(trial, baseline);

        assertThat(twin.findings()).as(CrashReport.lastOutput(twin)).isEmpty();
        assertThat(twin.suspicions()).as(CrashReport.lastOutput(twin)).isEmpty();
        assertThat(twin.evidence().faultsMet()).isEqualTo(trial.faults());
        assertThat(bot.findings())
                .as(CrashReport.lastOutput(bot))
                .extracting(CrashFinding::kind)
                .startsWith(pair.finding());
        if (pair.finding() != Kind.HUNG) {
            assertThat(bot.evidence().faultsMet()).isEqualTo(trial.faults());
        }
    }

    /** A bot that never recovers uses up all the time that it gets. */
    private static RunRules rulesOfBot(BotPair pair) {
        return switch (pair.finding()) {
            case HUNG -> rules(Duration.ofSeconds(1), Duration.ofSeconds(2));
            case LOST_STOP, STOPPED, REFUSED_AGAIN -> rules(USUAL, USUAL);
            default -> rules(LONG, LONG);
        };
    }

    private static RunRules rules(Duration duration, Duration grace) {
        return new RunRules(List.of(), LONG, duration, grace);
    }
}
