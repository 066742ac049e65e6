package dev.bourse.crashtest.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShrunkFailureTest {
    private static final List<Fault> FAULTS = Stream.of("halt", "refusal", "rate-limit", "maintenance", "failover")
            .map(kind -> ScriptedRun.fault(kind, "order"))
            .toList();
    private static final Trial SEED = new Trial(4711, FAULTS, false);

    @Test
    void onlyTheFaultsThatAreNeededStayAndTheMarketIsPaused() {
        List<Fault> needed = List.of(FAULTS.get(1), FAULTS.get(3));
        assertThat(shrunk(trial -> trial.faults().containsAll(needed)).run().trial())
                .isEqualTo(new Trial(4711, needed, true));
    }

    @Test
    void theMarketKeepsMovingForAProgramThatCannotBearAPause() {
        assertThat(shrunk(trial -> trial.paused() || !trial.faults().isEmpty())
                        .run()
                        .trial()
                        .paused())
                .isFalse();
    }

    @Test
    void aShortFaultIsProlongedSoThatASlowMachineMeetsItToo() {
        assertThat(shrunk(trial -> !trial.faults().isEmpty()).run().trial().faults())
                .extracting(Fault::duration)
                .containsExactly(Duration.ofSeconds(2));
    }

    @Test
    void aFailureThatNeedsNoFaultSaysSo() {
        assertThat(shrunk(_ -> true).sentence())
                .isEqualTo("Seed 4711: without any fault, your program ended with the exit code 1.");
    }

    @Test
    void aFailureThatNeverShowsAgainStaysAsItWas() {
        ShrunkFailure failure = shrunk(_ -> false);
        assertThat(failure.elusive()).isTrue();
        assertThat(failure.run().trial()).isEqualTo(SEED);
    }

    @Test
    void theSentenceHasCauseReactionAndEffect() {
        TrialResult run = new ScriptedRun()
                .buys("99")
                .cancels("1", "fill-crosses-cancel")
                .buys("")
                .holds("20")
                .ends(0, "position <= 10");
        assertThat(new ShrunkFailure(run, run.findings().getFirst(), 1, false).sentence())
                .isEqualTo("Seed 4711: your cancel crossed a fill, you placed the order again, and hold 20 ACME.");
    }

    @Test
    void theSentenceTellsTheCancelThatAFailoverExecutedFromTheOneThatItRefused() {
        TrialResult run = new ScriptedRun()
                .buys("")
                .buys("99")
                .cancels("1", "failover")
                .cancelsDuringAnOutage("2")
                .ends(0);
        assertThat(new ShrunkFailure(run, run.findings().getFirst(), 1, false).sentence())
                .isEqualTo("Seed 4711: the venue failed over after it had executed your cancel,"
                        + " your next request was refused, and your order to buy 10 ACME is still open:"
                        + " your last cancel of it did not get through.");
    }

    private static ShrunkFailure shrunk(Predicate<Trial> fails) {
        return ShrunkFailure.of(run(SEED, true), trial -> run(trial, fails.test(trial)));
    }

    private static TrialResult run(Trial trial, boolean fails) {
        ScriptedRun script = new ScriptedRun();
        trial.faults().forEach(fault -> script.buys("", fault.kind().wireName()));
        TrialResult run = script.ends(fails ? 1 : 0);
        return new TrialResult(trial, run.took(), run.evidence(), run.findings(), run.baseline());
    }
}
