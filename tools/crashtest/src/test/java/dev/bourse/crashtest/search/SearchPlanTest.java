package dev.bourse.crashtest.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.ScriptedRun;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class SearchPlanTest {
    private final SearchPlan plan = SearchPlan.of(
            new ScriptedRun()
                    .buys("")
                    .buys("")
                    .sells(TrueType.STOP)
                    .cancels("3")
                    .sells(TrueType.LIMIT)
                    .cancels("4")
                    .isStopped(Baseline.unknown(Optional.empty()), _ -> {}),
            RunRules.DEFAULTS);

    @Test
    void aMarketMakerKeepsItsInventoryEvenIfAFillCoversItsOfferInOneBaseline() {
        TrialResult filled = new ScriptedRun()
                .buys("99", "early-fill")
                .isFilled("1")
                .sells(TrueType.LIMIT)
                .ends(0);
        TrialResult quotes = new ScriptedRun().buys("99").sells(TrueType.LIMIT).ends(0);

        assertThat(SearchPlan.of(quotes.alsoCovering(filled), RunRules.DEFAULTS).leftOut())
                .containsKey(FaultKind.named("empty-wallet"));
    }

    @Test
    void anExitThatOnlyFollowsAFillIsTestedAfterThatFill() {
        TrialResult filled = new ScriptedRun()
                .buys("99", "early-fill")
                .isFilled("1")
                .sells(TrueType.MARKET)
                .ends(0);
        SearchPlan limitEntry =
                SearchPlan.of(new ScriptedRun().buys("99").ends(0).alsoCovering(filled), RunRules.DEFAULTS);
        SearchAgenda agenda = SearchAgenda.of(limitEntry, RunRules.DEFAULTS, SearchCheckpoint.START, 1, 0);

        assertThat(agenda.steps())
                .filteredOn(step -> step.name().equals("refusal at market sell"))
                .flatMap(SearchAgenda.Step::faults)
                .map(fault -> fault.kind() + " " + fault.nth())
                .containsExactly("early-fill 1", "refusal 2");
        assertThat(agenda.after(List.of(), List.of()).untried()).contains("empty-wallet");
    }

    @Test
    void aFaultIsTriedOnceAtEachKindOfActionThatItCanHit() {
        assertThat(actions(FaultKind.named("lost-answer")))
                .containsExactly(
                        "market buy 1",
                        "stop sell 3",
                        "limit sell 4",
                        "cancel of a stop sell 1",
                        "cancel of a limit sell 2");
        assertThat(actions(FaultKind.named("fill-crosses-cancel")))
                .containsExactly("cancel of a limit sell 2", "cancel of a limit sell with a partial fill 2");
        assertThat(actions(FaultKind.named("stop-fires"))).containsExactly("stop sell 3");
        assertThat(actions(FaultKind.named("kill"))).hasSize(7);
    }

    @Test
    void aProgramWithRestingOrdersIsAlsoKilledWhileTheyStayOpen() {
        assertThat(plan.singles())
                .filteredOn(single -> single.fault().kind().equals(FaultKind.named("kill"))
                        && single.fault().percent() == 0)
                .extracting(single -> single.action().name())
                .containsExactly("limit sell while nothing trades", "cancel of a limit sell while nothing trades");
    }

    @Test
    void eachKindOfFaultIsPlannedOrHasAReasonWhyNot() {
        assertThat(FaultKind.all())
                .allMatch(kind -> actions(kind).isEmpty() == plan.leftOut().containsKey(kind));
        assertThat(plan.leftOut()).containsKeys(FaultKind.named("missing-report"), FaultKind.named("midnight"));
    }

    @Test
    void combinationsFollowTheSingleFaultsAndCanBeWrittenAsScripts() {
        for (int index = 0; index < plan.size() + 100; index++) {
            FaultScript script = new FaultScript(plan.faults(index, index));

            assertThat(script.faults().size() > 1)
                    .isEqualTo(index >= plan.singles().size());
            assertThat(FaultScript.read(script.write())).isEqualTo(script);
        }
    }

    @Test
    void aSplitIsTriedWhereAnOrderStaysOpenAndADividendWhereTheProgramIsShort() {
        SearchPlan ofStocks = SearchPlan.of(
                new ScriptedRun()
                        .atBroker()
                        .buys("")
                        .sells(TrueType.MARKET)
                        .sells(TrueType.MARKET)
                        .buys("")
                        .buys("99")
                        .ends(0),
                RunRules.DEFAULTS.withClock(OptionalDouble.of(1), Map.of()));

        assertThat(actions(ofStocks, FaultKind.named("overnight-split"))).containsExactly("limit buy 5");
        assertThat(actions(ofStocks, FaultKind.named("dividend"))).containsExactly("market sell, short 3");
        assertThat(ofStocks.leftOut()).containsKeys(FaultKind.named("wrong-clock"), FaultKind.named("dust"));
    }

    private List<String> actions(FaultKind kind) {
        return actions(plan, kind);
    }

    private static List<String> actions(SearchPlan plan, FaultKind kind) {
        return plan.singles().stream()
                .filter(single -> single.fault().kind().equals(kind))
                .map(single -> single.action().name() + " " + single.fault().nth())
                .toList();
    }
}
