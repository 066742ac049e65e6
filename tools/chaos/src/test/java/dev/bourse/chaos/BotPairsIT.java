package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.crashtest.ProgramClock;
import dev.bourse.crashtest.SandboxPool;
import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.FaultScript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BotPairsIT {
    private static final SandboxPool SANDBOXES = BotPair.sandboxes(_ -> {});
    private static final Baseline FINITE = Baseline.unknown(Optional.of(Lifetime.FINITE));
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final RunRules PATIENT = new RunRules(List.of(), LONG, LONG, LONG);

    /** For the bot that would wait for ever. */
    private static final RunRules BRIEF = new RunRules(List.of(), LONG, Duration.ofSeconds(1), Duration.ofSeconds(2));

    @AfterAll
    static void stop() throws IOException {
        SANDBOXES.close();
    }

    /** Each run starts Node.js with ccxt, so the default tier has one pair. */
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

        TrialResult twin = pair.test(SANDBOXES, "-fixed.js", PATIENT, 1).run(trial, FINITE);
        TrialResult bot = pair.test(SANDBOXES, ".js", pair.finding() == CrashFinding.Kind.HUNG ? BRIEF : PATIENT, 1)
                .run(trial, FINITE);

        assertThat(twin.findings()).as(CrashReport.lastOutput(twin)).isEmpty();
        assertThat(twin.evidence().faultsMet()).isEqualTo(trial.faults());
        assertThat(bot.findings())
                .as(CrashReport.lastOutput(bot))
                .extracting(CrashFinding::kind)
                .startsWith(pair.finding());
        if (pair.finding() != CrashFinding.Kind.HUNG) {
            assertThat(bot.evidence().faultsMet()).isEqualTo(trial.faults());
        }
    }
}
