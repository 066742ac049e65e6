package dev.bourse.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.calendar.TradingCalendar;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedExchangeTest {
    private static final long MONDAY = micros("2025-03-03T00:00:00Z");

    private static long micros(String time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse(time));
    }

    /** Offers ten lots once, and notes what it hears. */
    private static final class Seller extends OrderFlow {
        private final List<Long> trades = new ArrayList<>();
        private final List<Long> openings = new ArrayList<>();
        private long next = MONDAY + 5;

        @Override
        public List<FlowInstrument> instruments() {
            return List.of(new FlowInstrument("ACME", "USD", new BigDecimal("0.01"), BigDecimal.ONE, 100, true));
        }

        @Override
        public int accounts() {
            return 1;
        }

        @Override
        public void join(FlowStart start) {
            assertThat(start.accounts()).containsExactly(1);
        }

        @Override
        public long nextTime() {
            return next;
        }

        @Override
        public void act(long now, FlowCommands commands) {
            next = NEVER;
            commands.writer()
                    .place(0, 1, 1)
                    .side(Side.SELL)
                    .orderType(OrderType.LIMIT)
                    .timeInForce(TimeInForce.GTC)
                    .price(101)
                    .quantity(10);
            commands.send(CommandWriter.PLACE);
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            trades.add(outputTime());
        }

        @Override
        public void onPhaseChanged(PhaseChangedDecoder event) {
            if (event.phase() == Phase.CONTINUOUS) {
                openings.add(outputTime());
            }
        }
    }

    @Test
    void anOwnOrderTradesWithTheModelAtTheVirtualTime() {
        Seller seller = new Seller();
        var exchange = new SimulatedExchange(seller, TradingCalendar.of(TradingCalendar.CONTINUOUS), MONDAY, 7);

        exchange.runUntil(MONDAY + 1_000);
        exchange.send(NewOrder.of(1).price(101).quantity(3).build().command(0, exchange.ownAccount()));

        assertThat(seller.trades).as("once for each side").containsExactly(MONDAY + 1_000, MONDAY + 1_000);
    }

    @Test
    void theMarketOpensByItsCalendarForLongerThanOnePlan() {
        Seller seller = new Seller();
        var exchange = new SimulatedExchange(seller, TradingCalendar.of(TradingCalendar.US_EQUITIES), MONDAY, 7);

        exchange.runUntil(micros("2025-05-01T00:00:00Z"));

        assertThat(seller.openings).as("21 days in March and 21 in April").hasSize(42);
        assertThat(seller.openings.getFirst())
                .isBetween(micros("2025-03-03T14:30:00Z"), micros("2025-03-03T14:31:00Z"));
    }
}
