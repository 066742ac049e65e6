package dev.bourse.state.instrument;

import static dev.bourse.market.message.TickFlags.TRADE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.state.bar.ScaledTrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Compares a trade with the earlier minutes of its session. */
class SessionMinutesTest {
    private static final long MINUTE = 60_000;

    private final SessionMinutes minutes = new SessionMinutes();

    @Test
    void aBreakoutCountsTheWholeMinutesSinceAPriceWasAsHighOrAsLow() {
        minutes.add(0, 105, TRADE);
        minutes.add(10 * MINUTE, 100, TRADE);
        assertThat(minutes.breakoutMinutes()).isEqualTo(-9);

        minutes.add(31 * MINUTE, 104, TRADE);
        assertThat(minutes.breakoutMinutes()).isEqualTo(30);

        minutes.add(31 * MINUTE + 1, 104, TRADE);
        assertThat(minutes.breakoutMinutes()).isZero();
    }

    @Property(tries = 50)
    void aBreakoutIsNeverOverstated(@ForAll long seed) {
        Random random = new Random(seed);
        SessionMinutes session = new SessionMinutes();
        List<ScaledTrade> trades = new ArrayList<>();
        long now = MINUTE;
        long price = 0;
        for (int count = 0; count < 500; count++) {
            now += random.nextInt(40_000);
            price += random.nextInt(-2, 2);
            ScaledTrade trade = new ScaledTrade(now - random.nextInt(5_000), price, 1, TRADE);
            session.add(trade.time(), trade.price(), TRADE);
            long breakout = session.breakoutMinutes();
            if (breakout != 0) {
                assertThat(trades)
                        .filteredOn(earlier -> earlier.time() >= trade.time() - Math.abs(breakout) * MINUTE)
                        .allMatch(earlier -> Long.signum(trade.price() - earlier.price()) == Long.signum(breakout));
            }
            trades.add(trade);
        }
    }

    @Test
    void theFirstTradeOfASessionIsNoBreakout() {
        minutes.add(0, 100, TRADE);
        minutes.add(30 * MINUTE, 100, TRADE);

        minutes.clear();
        minutes.add(2_000 * MINUTE, 200, TRADE);
        assertThat(minutes.breakoutMinutes()).isZero();
    }
}
