package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.fix.FixText;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderMessagesTest {
    private static final String BUY = "35=D|11=a|44=100|38=10";

    private final SimulatedFixSession session = new SimulatedFixSession();

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "44=100.001; 103=99|58=invalid-field: Price(44) must be a multiple of 0.01, but is '100.001'",
                "55=OTHER; 103=1",
                "38=0; 103=13",
                "38=1000000; 103=3",
                "1=savings; 103=15",
                "54=5; 54=5",
                "54=6; 54=6|103=99",
                "59=5; 103=99",
                "18=G; 103=99"
            })
    void anOrderIsRejectedWithItsReason(String change, String reason) {
        session.receive(BUY + "|" + change);

        session.expect("11=a|150=8|39=8|" + reason);
    }

    @Test
    void aNumberThatIsTooLongIsRejectedAndNotCut() {
        session.receive(BUY + "|38=" + "0".repeat(63) + "10");

        session.expect("11=a|150=8");
    }

    @Test
    void aClientNeedNotWaitForAReportToChangeAnOrder() {
        session.receive(BUY);
        session.receive("35=H|11=a");
        session.receive("35=G|11=b|41=a|44=99");
        session.receive("35=F|11=c|41=b");

        session.expect("150=I|39=A", "11=a|150=0", "11=b|41=a|150=5|44=99.00|38=10", "11=c|41=b|150=4");
    }

    @Test
    void aRequestThatComesAgainIsNotExecutedAgain() {
        session.receive(BUY);
        session.receive("35=G|11=b|41=a|44=99");
        session.receive("35=G|11=c|41=b|44=98");
        session.settle();
        session.store(true);
        session.die();

        session.receive("35=G|11=b|41=a|44=99|97=Y");
        session.receive(BUY + "|97=Y");

        session.expect("150=I|44=98.00", "150=I|44=98.00");
    }

    @Test
    void aMarketOrderEndsAtOnceAndADayOrderWithTheDay() {
        session.receive("35=D|11=m|40=1|59=0|38=1");
        session.receive(BUY);
        session.expect("11=m|59=3", "11=m|150=4|58=unfilled", "11=a|59=0");

        session.endDay();

        session.expect("11=a|150=C|39=C|151=0");
    }

    @Test
    void aStopOrderIsRestatedWhenItIsTriggered() {
        session.receive(BUY);
        session.receive("35=D|11=stop|40=4|99=100|44=101|38=1");
        session.settle();

        session.sell(1);

        session.expect("11=a|150=F", "11=stop|150=D|58=triggered");
    }

    @Test
    void anOldOrderOfADeadProcessIsRejectedAndStaysSoIfThatProcessResumes() {
        session.receive(BUY);
        session.store(false);
        session.sendCommands(() -> false);
        session.die();
        session.nowMillis += SimulatedFixSession.LIFETIME_MILLIS + 1;
        session.expect("11=a|150=8");
        session.restartExchangeFromSnapshot();

        session.apply(session.commands.getFirst());

        assertThat(session.model().orderCount()).isZero();
    }

    @Test
    void anOrderThatWasFirstSentLongAgoIsRejected() {
        session.receive(BUY + "|122=20260101-09:00:00|52=20260101-10:00:00");

        session.expect("11=a|150=8");
    }

    @Test
    void ifTheOutputsAreDeletedTheClientLearnsThatAndTheStatesOfItsOrders() {
        session.receive(BUY);
        session.store(false);
        session.sendCommands(() -> true);
        session.sell(4);

        session.reporter.skipLostOutputs();
        session.store(true);
        session.die();
        session.receive("35=F|11=b|41=a");

        FixText.assertHas(session.delivered.get(0), "35=B");
        FixText.assertHas(session.delivered.get(1), "11=a|150=I|14=4");
        session.expect("11=b|150=4|14=4");
    }

    @Test
    void aRefusedRequestLeavesAnOrderItsStatus() {
        session.receive(BUY);
        session.receive(BUY);
        session.receive("35=G|11=b|41=a|110=2");
        session.expect("11=a|150=8|39=A|103=6", "35=9|39=A", "150=0");
        session.sell(4);
        session.settle();

        session.receive(BUY + "|38=20");
        session.receive("35=G|11=b|41=a|44=99");
        session.receive("35=G|11=c|41=b|110=2");

        session.expect("11=a|150=8|39=1|103=6|38=10|14=4|151=6", "35=9|11=c|41=a|39=1", "11=b|150=5");
    }

    @Test
    void aReplaceBelowTheFilledQuantityLeavesAFilledOrder() {
        session.receive(BUY);
        session.settle();
        session.sell(4);

        session.receive("35=G|11=b|41=a|38=3");

        session.expect("150=F", "11=b|41=a|150=5|39=2|38=4|14=4|151=0");
    }

    @Test
    void aReplaceThroughAnotherApiIsARestatement() {
        session.receive(BUY);
        session.settle();

        session.replaceElsewhere("a", 5);

        session.expect("11=a|150=D|39=0|38=5");
    }

    @Test
    void aClOrdIdFromAnotherApiIsRejectedWithTheStatusOfItsOrder() {
        long id = session.buyElsewhere(77);

        session.receive(BUY + "|11=77");

        session.expect("11=77|150=8|103=6|39=0|151=5|37=" + id);
    }

    @Test
    void ordersFromOtherApisAreListedAndCancelledButNotReplaced() {
        long first = session.buyElsewhere(77);
        session.buyElsewhere(78);
        session.receive(BUY);
        session.sell(2);
        session.settle();
        session.receive("35=AF|584=all|585=7");
        session.receive("35=G|11=b|41=78|44=99");
        session.expect("11=77|39=1|911=3", "11=78|39=0", "11=a|912=Y", "35=9|39=0|102=99");

        session.receive("35=F|11=c|37=" + first);
        session.receive("35=F|11=d|41=78");
        session.receive("35=F|11=e|41=78");
        session.store(false);
        session.die();

        session.expect("11=c|41=77|150=4|38=5|14=2|6=100.00", "11=d|41=78|150=4", "35=9|11=e|39=4|102=0");
    }

    @Test
    void anExpireDateEndsInTheZoneOfTheMarket() {
        session.receive(BUY + "|59=6|432=20231131");
        session.receive(BUY + "|59=6|432=20231114");
        session.expect("150=8", "150=0");
        // From 17:13 in New York to 23:13.
        session.passSeconds(6 * 3_600);
        session.expect();

        session.passSeconds(3_600);

        session.expect("11=a|150=C");
    }

    @Test
    void reportsHaveThePresentPeakAndExpiry() {
        session.receive(BUY + "|59=6|432=99991231|111=2");
        session.expect("150=0|111=2|126=99991231-23:59:59.999");
        session.receive("35=G|11=b|41=a|126=20231115-22:13:30");
        session.expect("150=5|111=2|126=20231115-22:13:30.000");
        session.receive("35=G|11=c|41=b|111=3");
        session.expect("150=5|111=3|126=20231115-22:13:30.000");
    }

    @Test
    void aReplaceMovesTheExpiry() {
        session.receive(BUY + "|59=6|432=20231114");
        session.receive("35=G|11=b|41=a|432=20231115");
        session.expect("150=0", "150=5");
        session.passSeconds(24 * 3_600);
        session.expect();

        session.receive("35=G|11=c|41=b|126=20231115-22:13:30");
        session.expect("11=c|150=5");
        session.passSeconds(10);

        session.expect("11=c|150=C");
    }

    @Test
    void aDuplicateOfAnyIdOfAChainHasTheStateOfItsOrderAlsoInAnotherProcess() {
        session.receive(BUY);
        session.receive("35=G|11=b|41=a|44=99");
        session.receive("35=G|11=c|41=b|44=98");
        session.settle();
        session.store(true);
        session.die();

        session.receive("35=D|11=b|38=1|44=1");

        session.expect("11=b|150=8|39=0|103=6|44=98.00");
    }

    @Test
    void aCancelMayNameTheInstrumentAndTheExchangeButNoOther() {
        session.receive(BUY);
        session.settle();

        for (String wrong : List.of(
                "48=OTHER|22=8", "48=ACME|22=4", "48=ACME", "207=XNYS", "55=[N/A]|48=OTHER|22=8", "37=x", "1128=4")) {
            session.receive("35=F|56=BOURSE|11=b|41=a|" + wrong);
            session.expect("35=9|39=0");
        }
        session.receive("35=F|56=BOURSE|11=b|41=a|37=NONE|55=[N/A]|48=ACME|22=8|207=BOURSE");

        session.expect("11=b|150=4");
    }

    @Test
    void aCancelWhoseIdsNameTwoOrdersCancelsNeither() {
        session.receive(BUY);
        session.receive("35=D|11=b|38=1|44=99");
        String first = FixFrames.field(session.settle().getFirst().replace('|', '\001'), 37);

        session.receive("35=F|11=c|41=b|37=" + first);

        assertThat(session.settle()).singleElement().asString().contains("35=9", "OrderID(37)");
    }

    @Test
    void eachDuplicateOfAnOrderFromAnotherApiHasItsState() {
        long id = session.buyElsewhere(77);

        for (int i = 0; i < 2; i++) {
            session.receive("35=D|11=77|38=1|44=1");
            session.expect("11=77|150=8|39=0|103=6|37=" + id);
        }
    }

    @Test
    void aMassCancelObeysItsSide() {
        session.receive(BUY);
        session.settle();

        session.receive("35=q|11=b|530=7|54=2");
        session.expect("35=r|531=7|54=2|533=0");
        session.receive("35=q|11=c|530=1|55=ACME|54=1");
        session.expect("11=a|150=4", "35=r|531=1|54=1|533=1");
    }

    @Test
    void theReportOfAMassCancelWaitsForItsEntryBecauseAnotherProcessWouldGiveItAnotherId() {
        session.receive("35=D|11=a|38=1|44=100");
        session.settle();
        session.ahead.clear();

        session.receive("35=q|11=b|530=7");
        session.expect("11=a|150=4", "35=r|533=1");

        assertThat(session.ahead).singleElement().asString().contains("150=4");
    }

    @Test
    void aSessionThatWasImportedInVersion2ReplacesItsStopWithTheTimeInForceThatItWasSentWith() {
        // Release 0.2.0 turned this order into a stop with IOC although it had 59=0, and stored these bytes.
        session.receive("35=D|11=a|38=1|40=3|99=100|44=100|59=3");
        session.expect("11=a|150=0|59=3");
        String stored =
                "0402028080ed8b82e7c19abd01001a028080801002020202c201" + "040602c20160a09c01a09c010200001a020202c201";
        session.storeInstead(HexFormat.of().parseHex(stored));
        session.die();

        session.receive("35=G|11=b|41=a|38=1|40=3|99=101|59=0");

        session.expect("11=b|150=5|59=3|99=101.00");
    }

    @Test
    void timesHaveMicrosecondsForAClientThatUsesThem() {
        session.micros = true;

        session.receive(BUY);

        session.expect("60=20231114-22:13:20.000000");
        assertThat(new FixBody("8").putMicros(60, 1_002_034)).hasToString("60=19700101-00:00:01.002034\001");
    }
}
