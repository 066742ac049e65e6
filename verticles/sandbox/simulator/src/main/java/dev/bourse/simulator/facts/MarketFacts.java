package dev.bourse.simulator.facts;

import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.crowd.DayShape;
import java.util.Arrays;

/** Collects the stylized facts of all instruments of a simulated exchange. */
public final class MarketFacts extends OutputObserver {
    private final TradingCalendar calendar;
    private final InstrumentFacts[] instruments;

    private MarketFacts(int count, TradingCalendar calendar) {
        this.calendar = calendar;
        instruments = new InstrumentFacts[count];
        Arrays.setAll(instruments, index -> new InstrumentFacts());
    }

    /** Observes an exchange from now on. */
    public static MarketFacts of(SimulatedExchange exchange, TradingCalendar calendar) {
        MarketFacts facts = new MarketFacts(exchange.instruments().size(), calendar);
        for (int index = 0; index < facts.instruments.length; index++) {
            if (exchange.view().book(index + 1).phase().name().equals(Phase.CONTINUOUS.name())) {
                facts.resume(facts.instruments[index], exchange.now());
            }
        }
        exchange.observe(facts);
        return facts;
    }

    /** Accounts for the quiet time between the last trades and the end. */
    public void end(long time) {
        for (InstrumentFacts facts : instruments) {
            facts.pause(time);
        }
    }

    /** The facts of the flow's instrument with this index. */
    public InstrumentFacts get(int index) {
        return instruments[index];
    }

    /** The index of the instrument with the most aggressive orders. */
    public int busiest() {
        int found = 0;
        for (int index = 1; index < instruments.length; index++) {
            found = instruments[index].orders() > instruments[found].orders() ? index : found;
        }
        return found;
    }

    private void resume(InstrumentFacts facts, long time) {
        DayShape day = DayShape.of(calendar, time);
        facts.resume(time, day.open(), day.close());
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        InstrumentFacts facts = instruments[event.instrumentId() - 1];
        if (event.phase() == Phase.CONTINUOUS) {
            resume(facts, outputTime());
        } else {
            facts.pause(outputTime());
        }
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        for (InstrumentFacts facts : instruments) {
            if (facts.isTrading()) {
                resume(facts, outputTime());
            }
        }
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        if (event.liquidity() == Liquidity.TAKER) {
            instruments[event.instrumentId() - 1].trade(
                    outputTime(), event.price(), event.quantity(), event.side() == Side.BUY);
        }
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        instruments[event.instrumentId() - 1].message();
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        if (event.automatic() == Flag.NO) {
            instruments[event.instrumentId() - 1].message();
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        if (event.reason() == CancelReason.REQUESTED) {
            instruments[event.instrumentId() - 1].message();
        }
    }
}
