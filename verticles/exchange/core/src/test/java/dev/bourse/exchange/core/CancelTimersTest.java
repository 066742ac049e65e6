package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.protocol.Side.BUY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.SetCancelTimerEncoder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The dead man's switch, and cancel on disconnect. */
class CancelTimersTest {
    private final TestExchange exchange = TestExchange.open();

    @Test
    void theSwitchCancelsAllOrdersBeforeALateCommandCanTradeWithThem() {
        exchange.buy(ALICE, 1, 100);
        timer(0, 1_000);
        exchange.now += 999;
        timer(0, 1_000);
        exchange.now += 999;
        exchange.tick();
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 1 at 100");
        assertThat(exchange.core.view().nextMoment()).isEqualTo(exchange.now + 1);

        exchange.now++;

        assertThat(exchange.sell(BOB, 1, 100).getFirst()).endsWith("reason=DEAD_MANS_SWITCH");
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);
    }

    @Test
    void aSwitchThatIsTurnedOffCancelsNothing() {
        exchange.buy(ALICE, 1, 100);
        timer(0, 1_000);
        timer(0, SetCancelTimerEncoder.timeoutNullValue());

        exchange.now += 5_000;

        assertThat(exchange.tick()).isEmpty();
    }

    @Test
    void aConnectionTakesOnlyItsOwnOrdersWithItAndLeavesExitOrders() {
        timer(7, 1_000);
        timer(8, 1_000);
        exchange.buy(ALICE, 1, 50);
        exchange.placeWith(ALICE, BUY, 1, 60, order -> order.connectionId(8));
        exchange.placeWith(ALICE, BUY, 5, 100, order -> order.connectionId(7).stopLossPrice(90));
        exchange.sell(BOB, 2, 100);

        timer(7, 0);

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 1 at 50", "BUY 1 at 60", "SELL 2 stop 90");
        assertThat(reason(exchange.placeWith(ALICE, BUY, 1, 60, order -> order.connectionId(7))))
                .isEqualTo("CONNECTION_EXPIRED");
    }

    @Test
    void anAccountHasAtMost64ConnectionsAndAlwaysItsSwitch() {
        for (int connection = 1; connection <= 64; connection++) {
            timer(connection, 1_000);
        }

        assertThat(reason(timer(65, 1_000))).isEqualTo("MAX_CANCEL_TIMERS");
        assertThat(timer(0, 1_000)).containsExactly("CancelTimerSet connectionId=0 cancelTime=1001000 accountId=1");
    }

    private List<String> timer(long connection, long timeoutMicros) {
        return exchange.send(writer -> writer.setCancelTimer(1, ALICE, connection, timeoutMicros));
    }
}
