package dev.bourse.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Turns signals into target positions of a {@link Broker}, by the built-in strategy. Used by one thread. */
public final class Backtest {
    private static final long MICROS = 1_000;

    private final Broker broker;
    private final long from;
    private final FollowSignals strategy;
    private final Set<String> traded;
    private final Map<String, Signal> inForce = new TreeMap<>();

    /** A backtest before its first signal. */
    public Backtest(Broker broker, BacktestTerms terms, FollowSignals strategy) {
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
        String name = signal.signalClass();
        int id = broker.instrumentId(signal.symbol());
        broker.because(signal, () -> {
            if (strategy.longClasses().contains(name)) {
                broker.target(id, lots(id));
            } else if (strategy.shortClasses().contains(name)) {
                broker.target(id, -lots(id));
            } else if (!strategy.holdClasses().contains(name)) {
                broker.target(id, 0);
            }
        });
    }

    private long lots(int id) {
        TradingAccount account = broker.account();
        return account.holding(id).lots(strategy.quantity().orElseGet(() -> {
            BigDecimal ofAll = account.unitValue(id).multiply(BigDecimal.valueOf(traded.size()));
            BigDecimal invested = account.equity().max(BigDecimal.ZERO).multiply(strategy.invested());
            return ofAll.signum() == 0 ? BigDecimal.ZERO : invested.divide(ofAll, MathContext.DECIMAL128);
        }));
    }
}
