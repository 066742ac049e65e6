package dev.bourse.simulation.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Passes signals to a {@link TradingStrategy}, and its instructions to a {@link Broker}. Used by one thread. */
public final class Backtest {
    private static final long MICROS = 1_000;

    private final Broker broker;
    private final long from;
    private final TradingStrategy strategy;
    private final Set<String> traded;
    private final Map<String, Signal> inForce = new TreeMap<>();

    /** A backtest before its first signal. */
    public Backtest(Broker broker, BacktestTerms terms, TradingStrategy strategy) {
        this.broker = broker;
        this.from = terms.from();
        this.traded = Set.copyOf(broker.account().investments());
        this.strategy = strategy;
    }

    /** Passes on a signal of the present moment. Before the start, only the newest of each instrument is kept. */
    public void signal(Signal signal) {
        if (!traded.contains(signal.symbol())) {
            return;
        }
        if (broker.now() / MICROS < from) {
            inForce.put(signal.symbol(), signal);
        } else {
            follow(signal);
        }
    }

    /** Passes on the signals that are in force at the start. Call it when the market's clock has reached that time. */
    public void start() {
        inForce.values().forEach(this::follow);
        inForce.clear();
    }

    private void follow(Signal signal) {
        int id = broker.instrumentId(signal.symbol());
        Holding holding = broker.account().holding(id);
        var situation = new TradingStrategy.Situation(
                holding.price(),
                holding.position(),
                broker.account().equity(),
                holding.worth(BigDecimal.ONE, holding.price()));
        broker.because(signal, () -> {
            for (TradingStrategy.Instruction instruction : strategy.onSignal(signal, situation)) {
                switch (instruction) {
                    case TradingStrategy.Target(BigDecimal position) -> broker.target(id, holding.lots(position));
                    case TradingStrategy.MarketOrder(BigDecimal quantity) -> place(id, quantity, Optional.empty());
                    case TradingStrategy.LimitOrder(BigDecimal quantity, BigDecimal price) ->
                        place(id, quantity, Optional.of(price));
                    case TradingStrategy.CancelOrders() -> broker.cancelAll(id);
                }
            }
        });
    }

    private void place(int id, BigDecimal quantity, Optional<BigDecimal> limit) {
        Holding holding = broker.account().holding(id);
        long lots = holding.lots(quantity);
        NewOrder.Builder order =
                NewOrder.of(id).side(lots > 0 ? Side.BUY : Side.SELL).quantity(Math.abs(lots));
        RoundingMode cautious = lots > 0 ? RoundingMode.FLOOR : RoundingMode.CEILING;
        limit.ifPresentOrElse(
                price -> order.price(
                        price.divide(holding.instrument().tick(), 0, cautious).longValueExact()),
                () -> order.type(OrderType.MARKET).timeInForce(TimeInForce.IOC));
        if (lots != 0) {
            broker.place(order.build());
        }
    }
}
