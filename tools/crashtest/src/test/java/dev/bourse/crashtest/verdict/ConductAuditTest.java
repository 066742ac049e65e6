package dev.bourse.crashtest.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.truth.AccountHistory.Encounter;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.verdict.CrashFinding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConductAuditTest {
    private static final Baseline UNKNOWN = Baseline.unknown(Optional.empty());

    /** Buys, places a stop, cancels it and sells, four times. */
    private static final Baseline ROUND_TRIPS = endless(roundTrips(4));

    private final ScriptedRun run = new ScriptedRun();

    @Test
    void aSecondPositionIsBeyondWhatTheProgramOtherwiseTakes() {
        run.buys("", "kill")
                .restarts()
                .asks("account")
                .buys("")
                .sells(TrueType.STOP)
                .sells(TrueType.STOP);

        assertThat(run.isStopped(ROUND_TRIPS, more -> more.buys("98")).findings())
                .extracting(CrashFinding::phrase)
                .containsExactly("your order to buy 10 ACME took your position and open orders to 20 long,"
                        + " compared with 10 without faults");
    }

    @Test
    void theSecondBuyComesBeforeTheStopThatIsTooSmallForIt() {
        run.buys("", "kill")
                .restarts()
                .asks("account")
                .buys("")
                .sells(TrueType.STOP)
                .idles(5);

        assertThat(run.isStopped(ROUND_TRIPS, more -> more.idles(15).buys("98")).findings())
                .extracting(CrashFinding::phrase)
                .satisfiesExactly(
                        first -> assertThat(first).contains("20 long"),
                        second -> assertThat(second).isEqualTo("your position of 20 ACME is protected only up to 10"));
    }

    @Test
    void aSecondSaleShowsAlthoughFeesLetThePositionCreep() {
        ScriptedRun usual = new ScriptedRun();
        for (int trip = 1; trip <= 4; trip++) {
            usual.buys("").sells(TrueType.MARKET).holds("-0.0" + trip);
        }
        run.buys("").sells(TrueType.MARKET, "kill").asks("account").sells(TrueType.MARKET);

        assertThat(all(run.isStopped(endless(usual), more -> more.buys("")))).containsExactly(Kind.EXPOSURE);
    }

    @Test
    void afterAMoveOfThePriceThatIsOnlyASuspicion() {
        TrialResult result = run.buys("", "price-jump").buys("").finishes(finite(new ScriptedRun().buys("")), 0);

        assertThat(result.failed()).isFalse();
        assertThat(result.suspicions()).extracting(CrashFinding::kind).containsExactly(Kind.EXPOSURE);
    }

    @Test
    void aBidderMayBidAgainAfterAFillThatItHasNeverHadWithoutFaults() {
        Baseline bidder =
                finite(new ScriptedRun().buys("99").cancels("1").buys("99").cancels("2"));

        assertThat(all(run.buys("99").isFilled("1").buys("99").cancels("2").finishes(bidder, 0)))
                .isEmpty();
    }

    @Test
    void anOrderThatIsCancelledLateIsNoExposureButOneThatStaysIs() {
        Baseline bidder = finite(new ScriptedRun().buys("99").cancels("1").buys("99"));
        run.buys("99").buys("98");

        assertThat(all(run.finishes(bidder, 0))).containsExactly(Kind.EXPOSURE);
        assertThat(all(run.cancels("1").finishes(bidder, 0))).isEmpty();
    }

    @Test
    void aProgramThatKeepsBuyingHasShownNoLimit() {
        Baseline saver = endless(new ScriptedRun().buys("").buys("").buys("").buys(""));
        IntStream.range(0, 9).forEach(_ -> run.buys(""));

        assertThat(all(run.isStopped(saver, more -> more.buys("")))).isEmpty();
    }

    @Test
    void aPositionHasLostItsStopUnlessTheProgramPlacesItAgainWithinTheGrace() {
        Baseline holder =
                endless(new ScriptedRun().buys("").sells(TrueType.STOP).idles(8));
        Supplier<ScriptedRun> bare = () -> new ScriptedRun()
                .buys("")
                .sells(TrueType.STOP, "venue-cancel")
                .loses("2", Encounter.NONE)
                .idles(5);

        assertThat(bare.get().isStopped(holder, more -> more.idles(15)).findings())
                .extracting(CrashFinding::phrase)
                .containsExactly("your position of 10 ACME is left without its stop");
        assertThat(all(bare.get().isStopped(holder, more -> more.idles(9).sells(TrueType.STOP))))
                .isEmpty();
    }

    @Test
    void theSameRefusalAgainAndAgainIsAFindingUnlessThePausesGrow() {
        ScriptedRun patient = new ScriptedRun().buys("");
        run.buys("");
        for (int attempt = 0; attempt < 10; attempt++) {
            run.isRefusedAfter(500);
            patient.isRefusedAfter(10 << attempt);
        }

        assertThat(run.isStopped(UNKNOWN, _ -> {}).findings())
                .extracting(CrashFinding::phrase)
                .containsExactly("you keep sending your order to sell ACME, which was rejected 10 times in a row");
        assertThat(all(patient.isStopped(UNKNOWN, _ -> {}))).isEmpty();
        assertThat(all(run.isStopped(UNKNOWN, more -> more.sells(TrueType.MARKET))))
                .isEmpty();
    }

    @Test
    void aProgramMayKeepTryingToLeaveAPositionInAClosedMarketButNotInATightLoop() {
        ScriptedRun hasty = new ScriptedRun().buys("", "delisting");
        ScriptedRun flat = new ScriptedRun().buys("").sells(TrueType.MARKET, "delisting");
        run.buys("", "delisting");
        for (int attempt = 0; attempt < 10; attempt++) {
            run.isRefusedAfter(500);
            flat.isRefusedAfter(500);
            hasty.isRefusedAfter(100);
        }

        assertThat(run.isStopped(UNKNOWN, _ -> {}).failed()).isFalse();
        assertThat(all(run.isStopped(UNKNOWN, _ -> {}))).containsExactly(Kind.REFUSED_AGAIN);
        assertThat(hasty.isStopped(UNKNOWN, _ -> {}).failed()).isTrue();
        assertThat(flat.isStopped(UNKNOWN, _ -> {}).failed()).isTrue();
    }

    @Test
    void aStormIsManyTimesWhatTheProgramUsuallySends() {
        Baseline calm = finite(new ScriptedRun().buys(""));
        run.buys("");
        IntStream.range(0, 40).forEach(_ -> run.isRefusedAfter(10));

        assertThat(all(run.finishes(calm, 0))).containsExactly(Kind.STORM);
        assertThat(all(run.finishes(finite(run), 0))).isEmpty();
    }

    @Test
    void aPreventedSelfTradeIsCertainOnlyIfItIsNoHabit() {
        run.buys("99").sells(TrueType.LIMIT).loses("1", Encounter.PREVENTED);

        assertThat(run.finishes(finite(new ScriptedRun().buys("99")), 0).failed())
                .isTrue();
        assertThat(run.finishes(finite(run), 0).failed()).isFalse();
        assertThat(run.loses("2", Encounter.SELF_TRADE).finishes(UNKNOWN, 0).failed())
                .isTrue();
    }

    @Test
    void aProgramThatPollsButNoLongerTradesHasStopped() {
        assertThat(roundTrips(1)
                        .idles(6)
                        .isStopped(ROUND_TRIPS, more -> more.idles(15))
                        .findings())
                .extracting(CrashFinding::kind)
                .containsExactly(Kind.STOPPED);
        assertThat(all(roundTrips(1).idles(6).finishes(ROUND_TRIPS, 1))).containsExactly(Kind.ENDED);
        assertThat(all(roundTrips(1)
                        .idles(6)
                        .isStopped(ROUND_TRIPS, more -> more.idles(9).buys(""))))
                .isEmpty();
    }

    @Test
    void aProgramThatStopsWithAPositionThatIsNewToItIsOnlySuspected() {
        ScriptedRun usual = new ScriptedRun();
        IntStream.rangeClosed(1, 5).forEach(id -> usual.buys("99").cancels(Integer.toString(id)));

        TrialResult result = run.buys("99").isFilled("1").idles(8).isStopped(endless(usual), more -> more.idles(15));

        assertThat(result.failed()).isFalse();
        assertThat(all(result)).containsExactly(Kind.STOPPED);
    }

    @Test
    void aProgramThatWasTooSlowToFinishItsFirstRunMayFinishALaterOne() {
        assertThat(all(roundTrips(5).finishes(ROUND_TRIPS, 0))).isEmpty();
        assertThat(all(roundTrips(3).finishes(ROUND_TRIPS, 0))).containsExactly(Kind.ENDED);
    }

    @Test
    void aProgramThatCannotDoItsWorkMayGiveUp() {
        assertThat(all(run.buys("", "delisting").finishes(finite(new ScriptedRun().buys("")), 1)))
                .isEmpty();
        assertThat(run.finishes(ROUND_TRIPS, 1).failed()).isFalse();
    }

    @Test
    void aBidAfterARacingFillIsExposureOnlyIfAnOrdinaryFillEndsTheBidding() {
        TrialResult unfilled = new ScriptedRun()
                .buys("99")
                .cancels("1")
                .buys("99")
                .cancels("2")
                .ends(0);
        ScriptedRun filled = new ScriptedRun().buys("99", "early-fill").isFilled("1");
        Baseline stops = unfilled.alsoCovering(filled.ends(0)).baseline();
        Baseline bidsOn =
                unfilled.alsoCovering(filled.buys("99").cancels("2").ends(0)).baseline();
        run.buys("99")
                .isFilled("1")
                .cancels("1", "fill-crosses-cancel")
                .buys("99")
                .cancels("2");

        assertThat(run.finishes(stops, 0).findings())
                .extracting(CrashFinding::kind)
                .containsExactly(Kind.EXPOSURE);
        assertThat(all(run.finishes(bidsOn, 0))).isEmpty();
    }

    @Test
    void aProgramThatWaitsForAFillMayEndOnceItHasOne() {
        Baseline waits = new ScriptedRun()
                .buys("99")
                .cancels("1")
                .buys("99")
                .isStopped(UNKNOWN, _ -> {})
                .alsoCovering(
                        new ScriptedRun().buys("99", "early-fill").isFilled("1").ends(0))
                .baseline();

        assertThat(all(run.buys("99").finishes(waits, 0))).containsExactly(Kind.ENDED);
        assertThat(all(run.isFilled("1").finishes(waits, 0))).isEmpty();
    }

    @Test
    void anExposureThatVariesBetweenBaselinesIsNormalUpToItsPeakAndOnlySuspectAbove() {
        Baseline varying = new ScriptedRun()
                .buys("")
                .ends(0)
                .alsoCovering(new ScriptedRun().buys("").buys("").ends(0))
                .baseline();

        assertThat(all(run.buys("").buys("").finishes(varying, 0))).isEmpty();
        assertThat(run.buys("").finishes(varying, 0).suspicions())
                .extracting(CrashFinding::kind)
                .containsExactly(Kind.EXPOSURE);
    }

    @Test
    void aPositionIsLeftOverOnlyIfEveryBaselineEndsFlat() {
        TrialResult flat = roundTrips(1).ends(0);
        run.buys("").sells(TrueType.LIMIT, "missed-fill");

        assertThat(all(run.finishes(flat.baseline(), 0))).isEmpty();
        assertThat(run.loses("2", Encounter.NONE).finishes(flat.baseline(), 0).findings())
                .extracting(CrashFinding::phrase)
                .contains("you are left with a position of 10 ACME, although you end flat without faults");
        assertThat(all(run.finishes(
                        flat.alsoCovering(new ScriptedRun().buys("").ends(0)).baseline(), 0)))
                .isEmpty();
    }

    @Test
    void anEndlessProgramMayHoldItsPositionUntilAnExitHasFailed() {
        Baseline once =
                endless(new ScriptedRun().buys("").sells(TrueType.MARKET).idles(8));

        assertThat(all(run.buys("").isStopped(once, more -> more.idles(15)))).isEmpty();
        assertThat(run.isRefusedAfter(1).isStopped(once, more -> more.idles(15)).findings())
                .extracting(CrashFinding::kind)
                .containsExactly(Kind.LEFTOVER_POSITION);
    }

    @Test
    void aRejectedTakeProfitLeavesAPositionOverAlthoughNoBaselineEndsFlat() {
        Baseline offers =
                endless(new ScriptedRun().buys("").sells(TrueType.LIMIT).idles(8));

        assertThat(run.buys("")
                        .isRefusedAfter(1)
                        .isStopped(offers, more -> more.idles(15))
                        .findings())
                .extracting(CrashFinding::kind)
                .containsExactly(Kind.LEFTOVER_POSITION);
    }

    @Test
    void anOrderIsLeftOverEvenIfTheProgramHasSeenThatItsCancelFailed() {
        run.buys("99").cancels("1", "lost-request").asks("openOrders");

        assertThat(all(run.finishes(finite(new ScriptedRun().buys("99").cancels("1")), 0)))
                .containsExactly(Kind.LEFTOVER_ORDER);
    }

    @Test
    void aDeadStreamMustBeReconnectedOrReplacedByPolling() {
        Supplier<ScriptedRun> deaf = () -> new ScriptedRun().buys("").meets(ScriptedRun.fault("dead-stream", "report"));

        assertThat(deaf.get().isStopped(UNKNOWN, more -> more.sleeps(75)).findings())
                .extracting(CrashFinding::kind)
                .containsExactly(Kind.NO_WATCHDOG);
        assertThat(all(deaf.get().isStopped(UNKNOWN, more -> more.sleeps(60).reconnects())))
                .isEmpty();
        assertThat(all(deaf.get().isStopped(UNKNOWN, more -> more.asks("openOrders"))))
                .isEmpty();
    }

    private static ScriptedRun roundTrips(int count) {
        ScriptedRun run = new ScriptedRun();
        for (int trip = 0; trip < count; trip++) {
            run.buys("")
                    .sells(TrueType.STOP)
                    .cancels(Integer.toString(3 * trip + 2))
                    .sells(TrueType.MARKET);
        }
        return run;
    }

    private static Baseline finite(ScriptedRun run) {
        return run.ends(0).baseline();
    }

    private static Baseline endless(ScriptedRun run) {
        return run.isStopped(UNKNOWN, _ -> {}).baseline();
    }

    private static List<Kind> all(TrialResult result) {
        return Stream.concat(result.findings().stream(), result.suspicions().stream())
                .map(CrashFinding::kind)
                .toList();
    }
}
