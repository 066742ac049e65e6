package dev.bourse.crashtest.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.crashtest.verdict.Referee.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RefereeTest {
    private static final OptionalInt TERMINATED = OptionalInt.of(143);

    private final ScriptedRun run = new ScriptedRun();

    @ParameterizedTest
    @CsvSource({
        "position <= 20,",
        "position < 20, you held 20 ACME",
        "position ACME >= -1, you hold -5 ACME",
        "final position == -5,",
        "open-orders<=1, you have 2 open orders",
        "exposure <= 39, you had 40 ACME in your position and open orders",
        "loss <= 9.5, you have lost 10 USD"
    })
    void anExpectationHoldsAtEveryMomentUnlessItIsFinal(String expectation, String phrase) {
        assertThat(phrases(run.buys("99").buys("98").holds("20").holds("-5").ends(0, expectation)))
                .isEqualTo(Stream.ofNullable(phrase).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"profit > 1", "position <=", "position == 10", "position ACNE <= 1", "loss < 1e999999"})
    void anExpectationThatMakesNoSenseIsRefused(String text) {
        assertThatThrownBy(() -> run.ends(0, text)).hasMessageContainingAll(text, "must");
    }

    @Test
    void aProgramThatSleepsAfterItHasLearnedOfACloseIsOnlySuspectedOfHanging() {
        for (boolean asks : List.of(true, false)) {
            ScriptedRun run = new ScriptedRun().buys("").meets(ScriptedRun.fault("close", "order"));
            (asks ? run.asksForTheTime() : run).sleeps(60);
            Referee referee = new Referee(
                    RunRules.DEFAULTS, Baseline.unknown(Optional.of(Lifetime.FINITE)), new Trial(1, List.of(), false));
            referee.advance(Duration.ZERO, run.evidence());
            referee.advance(Duration.ofHours(1), run.evidence());

            TrialResult result = run.before(referee, OptionalInt.empty());

            assertThat(asks ? result.suspicions() : result.findings())
                    .extracting(CrashFinding::kind)
                    .containsExactly(CrashFinding.Kind.HUNG);
        }
    }

    @Test
    void theLastBeliefCountsAndMayHaveTheErrorOfFloatingPoint() {
        run.holds("0.3").asks("account").prints("BELIEF position 0");
        assertThat(phrases(run.ends(0))).containsExactly("you believe that you hold 0 but hold 0.3 ACME");
        assertThat(phrases(run.prints("BELIEF position 0.30000000000000004").ends(0)))
                .isEmpty();
        assertThat(phrases(run.prints("BELIEF position NaN").ends(0)))
                .singleElement()
                .asString()
                .contains("NaN");
    }

    @Test
    void theTimeOfASlowStarterCountsFromItsFirstRequest() {
        Referee referee = referee(Lifetime.FINITE, false);
        assertThat(stages(referee, 50)).containsExactly(Stage.STARTING);
        run.buys("99");
        assertThat(stages(referee, 55, 79, 80)).containsExactly(Stage.TRADING, Stage.TRADING, Stage.OVER);
        assertThat(phrases(run.before(referee, OptionalInt.empty())))
                .containsExactly("your bot hung: it had not finished after 25 s");
    }

    @Test
    void anEndlessProgramIsStoppedOnlyWhenItHasCaughtUp() {
        Referee referee = referee(Lifetime.ENDLESS, false);
        run.prints("BELIEF position 0").buys("").holds("10");
        assertThat(stages(referee, 0, 10, 20)).containsExactly(Stage.TRADING, Stage.SETTLING, Stage.SETTLING);

        run.prints("BELIEF position 10");
        assertThat(stages(referee, 21)).containsExactly(Stage.STOPPING);
        assertThat(phrases(run.buys("").holds("20").before(referee, TERMINATED)))
                .isEmpty();
        assertThat(phrases(run.before(referee, OptionalInt.empty())))
                .containsExactly("your bot hung: it was still running 15 s after SIGTERM");
    }

    @Test
    void aBeliefThatIsAlwaysOffIsWrongAlthoughThePositionHasPassedThroughIt() {
        Referee referee = referee(Lifetime.ENDLESS, false);
        run.buys("").holds("10").prints("BELIEF position 20");
        assertThat(stages(referee, 0, 10)).endsWith(Stage.SETTLING);

        run.holds("0").prints("BELIEF position 10");
        assertThat(stages(referee, 24, 25)).containsExactly(Stage.SETTLING, Stage.STOPPING);
        assertThat(phrases(run.before(referee, TERMINATED)))
                .containsExactly("you believe that you hold 10 but hold 0 ACME");
    }

    @Test
    void aProgramThatHoldsStillAfterAFailedCancelGetsMoreTimeToRepeatIt() {
        run.buys("99").cancels("1", "lost-request");
        assertThat(stages(referee(Lifetime.ENDLESS, false), 0, 10, 84, 85)).endsWith(Stage.SETTLING, Stage.STOPPING);

        run.buys("98");
        assertThat(stages(referee(Lifetime.ENDLESS, false), 0, 10, 24, 25)).endsWith(Stage.SETTLING, Stage.STOPPING);
    }

    @Test
    void silenceIsAHangOnlyForAProgramThatIsOtherwiseSteady() {
        run.buys("99");
        assertThat(stages(referee(Lifetime.ENDLESS, true), 0, 9, 24, 25)).endsWith(Stage.TRADING, Stage.OVER);
        assertThat(stages(referee(Lifetime.ENDLESS, false), 0, 9, 24, 25)).endsWith(Stage.SETTLING, Stage.STOPPING);
    }

    @Test
    void anEndlessProgramMustNotEndEvenWithoutAnError() {
        assertThat(phrases(run.before(referee(Lifetime.ENDLESS, false), OptionalInt.of(0))))
                .containsExactly("your bot exited before it was told to stop");
    }

    @Test
    void aRestartedProgramGetsItsTimeToConnectAndToTradeAgain() {
        Referee referee = referee(Lifetime.ENDLESS, false);
        run.buys("99");
        assertThat(stages(referee, 0)).containsExactly(Stage.TRADING);

        run.restarts();
        assertThat(stages(referee, 5, 60)).containsOnly(Stage.STARTING);
        run.asks("openOrders");

        assertThat(stages(referee, 61, 70, 71)).containsExactly(Stage.TRADING, Stage.TRADING, Stage.SETTLING);
    }

    @Test
    void halfOfTheDurationFollowsALateFault() {
        Referee referee = referee(Lifetime.ENDLESS, false);
        run.buys("99");
        stages(referee, 0);

        run.idles(8).buys("99", "price-jump");

        assertThat(stages(referee, 13, 14)).containsExactly(Stage.TRADING, Stage.SETTLING);
    }

    @Test
    void aProgramThatIsSlowToTradeGetsNineTimesTheDurationAndHalfOfItAfterItsFirstOrder() {
        Referee idle = referee(Lifetime.ENDLESS, false);
        Referee slow = referee(Lifetime.ENDLESS, false);
        run.asks("account");
        assertThat(stages(idle, 0, 89, 90)).endsWith(Stage.TRADING, Stage.SETTLING);
        stages(slow, 0);

        run.idles(11).buys("99");

        assertThat(stages(slow, 16, 17)).containsExactly(Stage.TRADING, Stage.SETTLING);
    }

    @Test
    void whatOthersDoToTheAccountBreaksNoExpectationAndNoBelief() {
        run.buys("", "manual-trade").holds("0").prints("BELIEF position 10");

        assertThat(phrases(run.ends(0, "final position == 10"))).isEmpty();
        assertThat(phrases(run.buys("", "split").holds("20").ends(0, "position <= 15")))
                .isEmpty();
    }

    private static Referee referee(Lifetime lifetime, boolean steady) {
        return new Referee(
                RunRules.DEFAULTS,
                new Baseline(Optional.of(lifetime), steady, Map.of(), Set.of(), List.of(), List.of()),
                new Trial(1, List.of(), false));
    }

    private List<Stage> stages(Referee referee, int... seconds) {
        return IntStream.of(seconds)
                .mapToObj(time -> referee.advance(Duration.ofSeconds(time), run.evidence()))
                .toList();
    }

    private static List<String> phrases(TrialResult result) {
        return result.findings().stream().map(CrashFinding::phrase).toList();
    }
}
