package dev.bourse.cli.backtest;

import dev.bourse.backtest.Backtest;
import dev.bourse.backtest.Broker;
import dev.bourse.backtest.OrderStatus;
import dev.bourse.cli.strategy.BacktestTrader;
import dev.bourse.market.message.Signal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The built-in strategy as the trader of a backtest. It receives signals only. */
final class SignalTrader implements BacktestTrader {
    private final Backtest backtest;
    private final Set<Integer> untraded = new HashSet<>();

    SignalTrader(Backtest backtest, Broker broker) {
        this.backtest = backtest;
        broker.account().investments().forEach(symbol -> untraded.add(broker.instrumentId(symbol)));
    }

    @Override
    public void start() {
        backtest.start();
    }

    @Override
    public void signal(Signal signal) {
        backtest.signal(signal);
    }

    @Override
    public void ordered(OrderStatus status) {
        untraded.remove(status.order().instrumentId());
    }

    @Override
    public List<String> warnings() {
        return untraded.isEmpty()
                ? List.of()
                : List.of("Instruments without an order: " + untraded.size()
                        + ". They had no signal to trade, or their position is below the minimum size (see"
                        + " --quantity, --leverage and --size-decimals).");
    }
}
