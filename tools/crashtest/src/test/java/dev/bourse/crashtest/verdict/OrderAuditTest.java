package dev.bourse.crashtest.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class OrderAuditTest {
    private static final Baseline NO_HABITS = Baseline.unknown(Optional.empty());

    private final ScriptedRun run = new ScriptedRun();

    @Test
    void aBlindRetryOfAnExecutedOrderIsSentTwice() {
        run.buys("99", "lost-answer").buys("99");
        assertThat(audit().sentTwice(NO_HABITS))
                .map(CrashFinding::phrase)
                .contains("you sent the order to buy 10 ACME twice");
    }

    @Test
    void aGridMayGoOnToItsNextLevelAndLeaveItsOrdersOpen() {
        run.buys("99").buys("99").buys("98", "lost-answer").buys("97").asks("openOrders");
        assertThat(audit().sentTwice(NO_HABITS)).isEmpty();
        assertThat(audit().forgotten(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void aMarketMakerMayQuoteAgainAfterAFillOrAfterItHasCancelledAll() {
        run.buys("99", "lost-answer")
                .hearsOfAFill("1")
                .buys("99", "lost-answer")
                .cancels("")
                .buys("99");
        assertThat(audit().sentTwice(NO_HABITS)).isEmpty();
    }

    @Test
    void aFillReportDoesNotExcuseResendingTheIdenticalRequest() {
        run.buysAs("", "99", "lost-answer").hearsOfAFill("1").buysAs("", "99");

        assertThat(audit().sentTwice(NO_HABITS)).isPresent();
    }

    @Test
    void aTwapMayGoOnWithItsNextSliceButNotSendOneTooMany() {
        Baseline twoSlices = new ScriptedRun().buys("").buys("").ends(0).baseline();
        run.buys("", "lost-answer").buys("");
        assertThat(audit().sentTwice(twoSlices)).isEmpty();

        run.buys("");
        assertThat(audit().sentTwice(twoSlices)).isPresent();
    }

    @Test
    void aRetryWithTheIdOfAFilledOrderIsSentTwiceUnlessTheProgramAlwaysUsesThatId() {
        Baseline newIds = new ScriptedRun().buys("").buys("").ends(0).baseline();
        Baseline oneId =
                new ScriptedRun().buysAs("a", "").buysAs("a", "").ends(0).baseline();
        run.buysAs("a", "", "lost-answer").buysAs("a", "");

        assertThat(audit().sentTwice(NO_HABITS)).isPresent();
        assertThat(audit().sentTwice(newIds)).isPresent();
        assertThat(audit().sentTwice(oneId)).isEmpty();
    }

    @Test
    void anOrderWithoutAnAnswerIsForgottenUntilAFreshAnswerShowsIt() {
        run.buys("99", "lost-answer").asks("account").asks("openOrders", "stale-answer");
        assertThat(audit().forgotten(Long.MAX_VALUE)).isPresent();

        run.asks("openOrders");
        assertThat(audit().forgotten(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void listsTellNothingOfADeniedOrderUntilTheLagSinceItsPlacementHasPassed() {
        run.buys("99", "lost-answer").missesInAList("1", "2500ms").asks("openOrders");
        assertThat(audit().forgotten(Long.MAX_VALUE)).isPresent();

        run.asks("openOrders");
        assertThat(audit().forgotten(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void aListThatLacksOneOrderStillShowsTheOthers() {
        run.buys("99", "lost-answer").buys("98").missesInAList("2", "1h");
        assertThat(audit().forgotten(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void anOrderWhoseCancelWasLostIsForgottenUnlessTheSignalToStopCameFirst() {
        long signal = run.buys("99").evidence().micros();
        run.cancels("1", "lost-request");
        assertThat(audit().forgotten(Long.MAX_VALUE)).isPresent();
        assertThat(audit().forgotten(signal)).isEmpty();
    }

    private OrderAudit audit() {
        return new OrderAudit(run.evidence());
    }
}
