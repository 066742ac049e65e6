package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.fix.FixText;
import dev.bourse.fix.message.FixFrames;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code docs/concepts/orders.md} describes, over FIX with the real core. */
class OrderExtensionsTest {
    private static final String BUY = "35=D|11=a|44=100|38=10";
    private static final String BRACKET = BUY + "|8022=105|8023=97|8024=96";

    private final SimulatedFixSession session = new SimulatedFixSession();

    @Test
    void theExitOfABracketIsReportedGrowsAndCanBeChanged() {
        session.receive(BRACKET);
        String bracket = FixFrames.field(session.settle().getFirst(), 37);
        session.sell(4);
        session.sell(6);
        session.expect(
                "11=a|150=F|14=4",
                "150=0|54=2|38=4|44=105.00|99=97.00|583=" + bracket,
                "11=a|150=F|39=2",
                "150=D|38=10|58=enlarged|583=" + bracket);
        String exit = FixFrames.field(session.delivered.getLast(), 11);

        session.receive("35=G|11=b|54=2|99=98|41=" + exit);
        session.receive("35=G|11=c|54=2|99=200|41=b");
        session.receive("35=F|11=d|54=2|41=b");

        session.expect("11=b|150=5|99=98.00|41=" + exit, "35=9|11=c|39=0", "11=d|150=4");
        assertThat(session.reporter.orders.isIdle()).isTrue();
    }

    @Test
    void theExitOfAShortSaleBuysAndABracketThatOnlyCoversWaitsForNone() {
        session.prepareShortSale();
        session.receive("35=D|11=short|54=5|44=100|38=10|8022=95|8023=103|8024=104");
        session.expect("11=short|150=0|54=5", "11=short|150=F|39=2", "150=0|54=1|38=10|44=95.00|99=103.00");

        session.receive(BRACKET);
        session.settle();
        session.sell(10);
        assertThat(session.settle()).last().asString().contains("position-closed");
        session.receive("35=D|11=later|44=100|38=1|59=3");
        session.settle();

        assertThat(session.reporter.orders.isIdle()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachSessionOfAnAccountLearnsOfItsLiquidation(boolean dropCopy) {
        sellShort();
        session.receive("35=D|11=bid|44=95|38=1");
        session.settle();
        session.addSession(dropCopy);

        session.liquidate();

        List<String> reports = session.settle();
        FixText.assertHas(reports.getFirst(), "11=bid|150=4|58=liquidation");
        String id = FixFrames.field(reports.getLast(), 37);
        assertThat(reports)
                .filteredOn(report -> report.contains("11=liquidation:" + id))
                .map(report -> FixFrames.field(report, 150) + " " + FixFrames.field(report, 14))
                .containsExactly("0 0", "0 0", "F 4", "F 4", "F 10", "F 10");
        assertThat(session.ahead).noneMatch(report -> report.contains("liquidation:"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 6, 7, 8, 9, 10})
    void anIdleSessionGetsALiquidationOnceAlthoughItWasAwayForAllOrPartOfIt(int outputsRead) {
        sellShort();
        int before = session.delivered.size();
        session.liquidate();
        session.readOutputs(outputsRead);
        session.store(true);
        session.die();

        session.settle();

        assertThat(session.delivered.subList(before, session.delivered.size()))
                .zipSatisfy(List.of("1=1|150=0|54=1|38=10|59=3", "150=F|32=4", "150=F|32=6|39=2"), FixText::assertHas);
        assertThat(session.reporter.orders.isIdle()).isTrue();
    }

    private void sellShort() {
        session.prepareShortSale();
        session.receive("35=D|11=short|54=5|44=100|38=10");
        session.settle();
    }

    @Test
    void anExitIsReportedAsSuspendedAlsoByAnotherProcessAndIsRestatedWhenItShrinksAndReturns() {
        session.receive(BUY);
        session.settle();
        session.sell(10);
        session.receive("35=D|11=exit|54=2|38=10|44=105|8067=Y");
        session.receive("35=D|11=sale|54=2|38=4|44=103");
        session.expect("11=a|150=F", "11=exit|150=0|39=0", "11=exit|150=D|39=9|378=8|58=suspended", "11=sale|150=0");
        session.store(true);
        session.die();

        session.receive("35=D|11=stop|54=2|38=10|40=3|99=90|8067=Y");
        session.receive("35=G|11=moved|41=exit|54=2|38=10|44=106");
        session.receive("35=F|11=gone|41=stop|54=2");
        session.expect("11=stop|150=0|39=9|151=10", "11=moved|150=5|39=9|44=106.00", "11=gone|150=4|39=4");
        session.buy(4, 10_300);

        session.expect(
                "11=sale|150=F",
                "11=moved|150=D|39=9|378=5|38=6|58=reduced",
                "11=moved|150=D|39=0|378=8|38=6|58=resumed");
    }

    @Test
    void corporateActionsRestateAnOrderUntilAReverseSplitCancelsIt() {
        session.receive(BUY);
        session.settle();
        session.sell(4);
        session.settle();

        session.act(CorporateAction.Terms.split(2, 1));
        session.expect("11=a|150=D|378=0|58=split|38=20|14=8|151=12|44=50.00");
        session.die();
        session.act(CorporateAction.Terms.dividend(25 * CorporateAction.DIVIDEND_SCALE));
        session.expect("11=a|150=D|378=0|58=dividend|38=20|14=8|44=49.75");
        session.act(CorporateAction.Terms.symbolChange("APEX"));
        session.receive("35=G|11=b|41=a|44=49|38=20");
        session.expect("11=b|150=5|55=APEX|14=8|151=12");
        session.act(CorporateAction.Terms.split(1, 10));
        session.expect("11=b|150=4|55=APEX|58=corporate-action|151=0");
    }

    @Test
    void ordersForAuctionsAreReportedInTheTermsOfTheSessionAndExpireWithTheDay() {
        session.receive(BUY + "|59=7");
        session.receive("35=D|11=b|44=100|38=10|59=9");
        session.receive("35=G|11=c|41=a|44=101|38=10|59=7");
        session.receive("35=G|11=d|41=c|44=101|38=10|59=2");
        assertThat(session.settle())
                .anyMatch(report -> report.contains("TimeInForce(59)"))
                .anyMatch(report -> report.contains("150=5"));
        session.sell(4);

        session.endDay();

        session.expect("11=b|150=C|14=0|59=0|625=8", "11=c|150=C|14=0|59=7");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void theExitIsReportedOnceIfTheProcessDiesWithinTheCommand(int outputsRead) {
        session.receive(BRACKET);
        session.settle();
        session.sell(10);
        session.readOutputs(outputsRead);
        session.store(true);

        session.die();
        session.settle();

        assertThat(session.delivered)
                .extracting(report -> FixFrames.field(report, 150))
                .containsExactly("0", "F", "0");
    }

    @Test
    void anExitIsRestatedIfItsOutputsAreDeleted() {
        session.receive(BRACKET);
        session.settle();
        session.sell(10);

        session.reporter.skipLostOutputs();

        session.expect("35=B", "11=a|150=I|39=2", "150=I|54=2|151=10");
    }

    @Test
    void aStopLegReplacesItsLimitLeg() {
        tradeAt100();
        session.receive("35=D|11=oco|54=2|38=5|44=105|59=1|8020=Y|99=99|8021=98");
        session.receive("35=D|11=bid|38=1|44=99");
        session.expect("11=oco|150=0|44=105.00|99=99.00", "11=bid|150=0");

        session.sell(1, 9_900);

        assertThat(session.settle()).anySatisfy(report -> FixText.assertHas(report, "11=oco|150=D|44=98.00"));
    }

    @ParameterizedTest
    @CsvSource({"211=2|18=a, 98.00, 101.00", "211=100|836=1, 99.00, 101.97"})
    void aTrailingStopFollowsTheTrades(String distance, String first, String moved) {
        tradeAt100();
        session.receive("35=D|11=trail|54=2|38=5|40=3|" + distance);
        session.receive("35=D|11=bid|38=1|44=103");
        session.expect("11=trail|150=0|99=" + first, "11=bid|150=0");

        session.sell(1);

        session.expect("11=bid|150=F", "11=trail|150=D|58=moved|99=" + moved);
    }

    @Test
    void aStopLastsForTheDayAndOneThatWaitsForEverIsNotConfirmedAsSuch() {
        tradeAt100();
        session.receive("35=D|11=day|54=2|38=1|40=3|99=98");
        session.receive("35=D|11=old|54=2|38=1|40=3|99=98|59=3");
        session.expect("11=day|150=0|59=0", "11=old|150=0|59=3");

        session.receive("35=G|11=a|41=old|54=2|38=1|40=3|99=97|59=0");
        session.expect("35=9|11=a");
        session.receive("35=G|11=b|41=old|54=2|38=1|40=3|99=97|59=1");
        session.expect("11=b|150=5");
    }

    @Test
    void anAmountGivesTheQuantityAndADryRunChangesNothing() {
        session.receive("35=D|11=try|44=100|152=1050|8025=Y");
        session.receive("35=D|11=too-much|44=100|38=1000000|8025=Y");
        session.expect("11=try|37=NONE|150=B|39=B|38=10|14=0|151=10", "11=too-much|150=8|103=3");
        assertThat(session.model().orderCount()).isZero();

        session.receive("35=D|11=a|44=100|152=1050");

        session.expect("11=a|150=0|38=10");
    }

    @Test
    void aListIsOneEntryOfTheLogAndARejectionStopsNoOtherOrder() {
        session.receiveList("66=1", "11=a|44=100|38=1", "11=b|55=OTHER", "11=c|44=100|38=0", "11=d|44=99|38=1");
        session.receiveList("66=1", "11=e|44=100|38=1");
        session.receive("35=F|11=f|41=a");
        session.store(false);
        session.die();

        session.expect("11=a|150=0", "11=c|150=8", "11=d|150=0", "11=e|150=0", "11=f|150=4");
        FixText.assertHas(session.delivered.getFirst(), "11=b|150=8");
        assertThat(session.commands).extracting(List::size).containsExactly(3, 1, 1);

        session.receiveList("97=Y", "11=d|44=99|38=1", "11=g|44=99|38=1");
        session.expect("11=d|150=I", "11=g|150=0");
    }

    @Test
    void aWrongListPlacesNothing() {
        String[] many = IntStream.range(0, 21).mapToObj(id -> "11=" + id).toArray(String[]::new);

        assertThatThrownBy(() -> session.receiveList("66=1", many))
                .hasMessageContainingAll("NoOrders(73) must be", "but is '21'");
        assertThatThrownBy(() -> session.receiveList("68=2", BUY)).hasMessageContaining("TotNoOrders(68)");
        assertThatThrownBy(() -> session.receiveList("1385=1", BUY)).hasMessageContaining("ContingencyType(1385)");
        assertThatThrownBy(() -> session.receiveList("8025=Y", BUY)).hasMessageContaining("DryRun(8025)");
        session.expect();
    }

    @Test
    void theDeadMansSwitchCancelsOrdersUnlessItIsTurnedOff() {
        session.receive(BUY);
        session.receive("35=q|11=on|530=7|8026=5");
        session.receive("35=q|11=off|530=7|8026=0");
        session.expect("150=0", "35=r|531=7|533=0|58=cancel-after: 2023-11-14T22:13:25Z", "58=cancel-after: off");
        session.passSeconds(6);
        session.receive("35=q|11=again|530=7|8026=5");
        session.expect("11=again|531=7");

        session.passSeconds(6);

        session.expect("11=a|150=4");
    }

    @ParameterizedTest
    @CsvSource({
        "35=q|530=7|8026=soon, CancelAfter(8026)",
        "35=q|530=7|8026=86401, CancelAfter(8026)",
        "35=q|530=1|8026=5, MassCancelRequestType(530)",
        "8025=yes, DryRun(8025)",
        "8020=Y, StopPx(99)",
        "8022=0, TakeProfitPx(8022)",
        "8023=97.001, StopLossPx(8023)",
        "18=a, PegOffsetValue(211)",
        "211=2|836=2, PegOffsetType(836)",
        "836=1, PegOffsetValue(211)",
        "111=0, MaxFloor(111)",
        "15=EUR, Currency(15)",
        "54=6, Side(54)",
        "59=5, TimeInForce(59)",
        "111=2|1138=3, MaxFloor(111)",
        "8028=4, SelfMatchPrevention(8028)",
        "8066=X, SelfMatchScope(8066)",
        "35=q|530=7|54=5, Side(54)",
        "35=q|530=7|54=1|8026=5, Side(54)",
        "11=liquidation:1, ClOrdID(11)",
        "11=exit:1, ClOrdID(11)"
    })
    void aWrongFieldIsNamedAndChangesNothing(String fields, String name) {
        session.receive(fields.startsWith("35=q") ? fields + "|11=a" : BUY + "|" + fields);

        assertThat(session.settle()).singleElement().asString().contains("invalid-field: " + name);
        assertThat(session.commands).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"168=20990101-00:00:00", "167=OPT", "114=Y", "63=6", "202=25", "8032=97"})
    void aFieldThatWouldNotBeObeyedIsRefusedByItsTag(String field) {
        String refusal = "unknown-field: Tag " + field.substring(0, field.indexOf('='));
        session.receive(BUY + "|" + field);
        session.receive(BUY);
        session.receive("35=G|11=b|41=a|" + field);

        assertThat(session.settle())
                .filteredOn(answer -> answer.contains(refusal))
                .hasSize(2);
        assertThat(session.commands).hasSize(1);
        assertThatThrownBy(() -> session.receiveList(field, BUY)).hasMessageContaining("Tag ");
    }

    @ParameterizedTest
    @CsvSource({
        "8066=F, SelfMatchScope(8066)",
        "110=5, MinQty(110)",
        "18=6, ExecInst(18)",
        "18=a, ExecInst(18)",
        "836=1, PegOffsetType(836)",
        "59=1, TimeInForce(59)",
        "40=4, OrdType(40)",
        "8020=Y, OneCancelsOther(8020)"
    })
    void aReplaceRequestCanRepeatAFieldButNotChangeIt(String change, String name) {
        String repeated = "35=G|41=a|44=99|59=0|8022=105|8023=97|8024=96";
        session.receive(BRACKET);
        session.receive(repeated + "|11=while-pending|" + change);
        assertThat(session.settle()).anyMatch(answer -> answer.contains("invalid-field: " + name));

        session.receive(repeated + "|11=while-open|" + change);
        assertThat(session.settle()).singleElement().asString().contains("invalid-field: " + name);

        session.receive(repeated + "|11=b");
        session.expect("11=b|150=5|44=99.00");
    }

    @Test
    void aReplaceChangesThePeakAndTheBracketAlsoBackWhileItIsPending() {
        session.receive(BRACKET + "|111=2");
        session.settle();

        session.receive("35=G|11=b|41=a|111=3|8022=106|8023=98");
        session.receive("35=G|11=c|41=b|111=3|8022=105|8023=98");
        session.expect("11=b|150=5", "11=c|150=5");
        session.sell(3);

        session.expect("11=c|150=F|32=3", "150=0|54=2|44=105.00|99=98.00");
    }

    @Test
    void aReplaceChangesTheTrailAndAReachedStopNeedsItsFlag() {
        tradeAt100();
        session.receive("35=D|11=trail|54=2|38=1|40=3|211=3");
        session.receive("35=G|11=b|41=trail|54=2|40=3|211=200|836=1");
        session.expect("150=0|99=97.00", "150=5|99=98.00");

        session.receive("35=G|11=c|41=b|54=2|40=3|99=100");
        assertThat(session.settle()).singleElement().asString().contains("stop-would-trigger", "below 100.00");
        session.receive("35=G|11=d|41=b|54=2|40=3|99=100|8065=Y");
        session.expect("11=d|150=5", "58=triggered", "150=D|44=90.00|58=moved");
    }

    private void tradeAt100() {
        session.receive(BUY);
        session.settle();
        session.sell(10);
        session.settle();
    }
}
