package dev.bourse.fix.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.fix.FixText;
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
                "44=100.001; 103=99|58=invalid-field: Price(44) is '100.001', allowed are multiples of 0.01",
                "55=OTHER; 103=1",
                "38=0; 103=13",
                "38=1000000; 103=3",
                "1=savings; 103=15",
                "54=5; 54=5",
                "59=2; 103=99",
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

        session.expect("35=9|102=6", "150=I|44=98.00");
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
}
