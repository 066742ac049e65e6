package dev.bourse.crashtest.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.sandbox.fault.Fault;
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
    void aFaultThatOnlyAdvancesTheCountOfAnotherIsDropped() {
        Fault needed = ScriptedRun.fault("lost-answer", "order");
        Trial seed = SEED.with(List.of(FAULTS.get(1), FAULTS.get(2), needed.withNth(3)));

        // Each refusal makes the program repeat its only order.
        ShrunkFailure failure = shrunk(
                seed,
                trial -> trial.faults().contains(needed.withNth(trial.faults().size())));

        assertThat(failure.run().trial().faults()).containsExactly(needed);
    }

    @Test
    void aComparisonIsCertainOnlyIfItRecursWithTheFaultAndNotWithout() {
        assertThat(isCertain(trial -> !trial.faults().isEmpty())).isTrue();
        assertThat(isCertain(_ -> true)).isFalse();
        assertThat(isCertain(_ -> false)).isFalse();
    }

    private static boolean isCertain(Predicate<Trial> buysTwice) {
        Baseline once = new ScriptedRun().buys("").ends(0).baseline();
        TrialResult twice = new ScriptedRun().buys("", "halt").buys("").finishes(once, 0);
        TrialResult right = new ScriptedRun().buys("").finishes(once, 0);
        return ShrunkFailure.of(
                        twice,
                        twice.findings().getFirst(),
                        _ -> true,
                        trials -> trials.map(trial -> of(trial, buysTwice.test(trial) ? twice : right)))
                .finding()
                .certain();
    }

    @Test
    void aSecondSaleIsNeitherShrunkToASecondBuyNorTakenForOne() {
        Baseline usual =
                new ScriptedRun().buys("").sells(TrueType.MARKET).ends(0).baseline();
        Fault late = ScriptedRun.fault("halt", "order").withNth(2);
        TrialResult buy = new ScriptedRun().buys("", "halt").buys("").finishes(usual, 0);
        TrialResult sale = new ScriptedRun()
                .buys("")
                .meets(late)
                .sells(TrueType.MARKET)
                .sells(TrueType.MARKET)
                .finishes(usual, 0);

        ShrunkFailure failure = ShrunkFailure.of(
                sale,
                sale.findings().getFirst(),
                faults -> !faults.isEmpty(),
                trials -> trials.filter(trial -> !trial.faults().isEmpty())
                        .map(trial -> of(trial, trial.faults().contains(late) ? sale : buy)));

        assertThat(failure.sentence()).contains("10 short");
        assertThat(failure.signature())
                .isNotEqualTo(
                        ShrunkFailure.unshrunk(buy, buy.findings().getFirst()).signature());
    }

    @Test
    void aFailureThatNeedsNoFaultSaysSo() {
        assertThat(shrunk(_ -> true).sentence())
                .isEqualTo("Seed 4711: without any fault, your bot exited with code 1.");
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
                .isEqualTo("Seed 4711: the venue failed over after executing your cancel,"
                        + " your next request was rejected, and your order to buy 10 ACME is still open:"
                        + " your last attempt to cancel it did not get through.");
    }

    private static ShrunkFailure shrunk(Predicate<Trial> fails) {
        return shrunk(SEED, fails);
    }

    private static ShrunkFailure shrunk(Trial seed, Predicate<Trial> fails) {
        TrialResult failed = run(seed, true);
        return ShrunkFailure.of(
                failed,
                failed.findings().getFirst(),
                _ -> true,
                trials -> trials.map(trial -> run(trial, fails.test(trial))));
    }

    private static TrialResult run(Trial trial, boolean fails) {
        ScriptedRun script = new ScriptedRun().buys("");
        trial.faults().forEach(script::meets);
        return of(trial, script.ends(fails ? 1 : 0));
    }

    private static TrialResult of(Trial trial, TrialResult run) {
        return new TrialResult(trial, run.took(), run.evidence(), run.findings(), run.suspicions(), run.baseline());
    }
}
