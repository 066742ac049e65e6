package dev.bourse.simulation.backtest;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * How much an account can afford. Each position needs its value divided by its leverage as equity, also after all open
 * buys or all open sells of its instrument have traded.
 */
final class CreditCheck {
    private static final BigDecimal UNLIMITED = BigDecimal.valueOf(Long.MAX_VALUE);

    private final TradingAccount account;
    private final BacktestTerms terms;

    /** The open orders of an instrument, in the account's currency. */
    private static final class Pending {
        private BigDecimal buys = BigDecimal.ZERO;
        private BigDecimal sells = BigDecimal.ZERO;
    }

    CreditCheck(TradingAccount account, BacktestTerms terms) {
        this.account = account;
        this.terms = terms;
    }

    /**
     * The most lots that an order may have open at a price. Closing the position is always allowed.
     *
     * @param open the orders in the core
     */
    long affordable(OwnOrder order, BigDecimal price, Collection<OwnOrder> open) {
        Holding holding = account.holding(order.instrumentId());
        Map<Integer, Pending> pending = new HashMap<>();
        long sameSide = 0;
        for (OwnOrder other : open) {
            if (other.number != order.number) {
                add(other, pending.computeIfAbsent(other.instrumentId(), id -> new Pending()));
                boolean same = other.instrumentId() == order.instrumentId() && other.isBuy() == order.isBuy();
                sameSide += same ? other.remaining : 0;
            }
        }
        BigDecimal held =
                order.isBuy() ? holding.position() : holding.position().negate();
        // Two orders that each close the whole position, such as a limit and a stop, need no extra equity.
        long opposite = Math.max(0, -holding.lots(held));
        long closing = Math.clamp(2 * opposite - sameSide, 0, opposite);
        if (account.isBankrupt() || holding.converted(BigDecimal.ONE).signum() == 0) {
            return closing;
        }
        Pending own = pending.getOrDefault(order.instrumentId(), new Pending());
        pending.remove(order.instrumentId());
        BigDecimal leverage = holding.contract().leverage();
        BigDecimal room = freeEquity(pending)
                .add(holding.margin(holding.value()))
                .multiply(leverage)
                .subtract(holding.worth(held, price.abs()))
                .subtract(order.isBuy() ? own.buys : own.sells);
        BigDecimal lot = holding.instrument().lot();
        BigDecimal fee = terms.fees().of(lot, price.multiply(holding.contract().multiplier()), false);
        BigDecimal costs = holding.converted(fee.max(BigDecimal.ZERO)).add(holding.worth(lot, terms.slippage(price)));
        BigDecimal ofLot = holding.worth(lot, price.abs()).add(costs.multiply(leverage));
        BigDecimal lots = ofLot.signum() == 0 ? UNLIMITED : room.divide(ofLot, 0, RoundingMode.DOWN);
        return Math.max(closing, lots.max(BigDecimal.ZERO).min(UNLIMITED).longValueExact());
    }

    private void add(OwnOrder order, Pending pending) {
        Holding holding = account.holding(order.instrumentId());
        long ticks = order.terms.price() != 0 ? order.terms.price() : order.stopPrice();
        BigDecimal price = ticks == 0 ? holding.price() : holding.instrument().price(ticks);
        BigDecimal value = holding.worth(holding.instrument().quantity(order.remaining), price.abs());
        if (order.isBuy()) {
            pending.buys = pending.buys.add(value);
        } else {
            pending.sells = pending.sells.add(value);
        }
    }

    private BigDecimal freeEquity(Map<Integer, Pending> pending) {
        BigDecimal free = account.equity().subtract(account.margin());
        for (Map.Entry<Integer, Pending> each : pending.entrySet()) {
            Holding holding = account.holding(each.getKey());
            BigDecimal value = holding.worth(holding.position(), holding.price().abs());
            BigDecimal maxExposure = value.add(each.getValue().buys)
                    .max(each.getValue().sells.subtract(value))
                    .max(value.abs());
            free = free.subtract(holding.margin(maxExposure)).add(holding.margin(value));
        }
        return free;
    }
}
