package dev.bourse.exchange.rules;

import static dev.bourse.exchange.rules.ModelRefusal.refuseIf;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.rules.ModelOrder.State;
import java.util.List;

/** "Short sales": limits, buys that cover, marks, and who may only reduce. {@link ModelAccount} has the formulas. */
final class ShortSaleRules {
    private final ModelMarket market;

    ShortSaleRules(ModelMarket market) {
        this.market = market;
    }

    void admitSale(ModelOrder sale) {
        ModelAccount account = sale.account;
        refuseIf(account.mayOnlyReduce, RejectReason.REDUCE_ONLY);
        refuseIf(account.shortLimit == 0, RejectReason.SHORT_SALES_NOT_ALLOWED);
        List<ModelOrder> bids = market.queue(true, State.IN_BOOK);
        long bid = market.phase == Phase.CONTINUOUS && !bids.isEmpty() ? bids.getFirst().limit : 0;
        sale.saleValue = sale.open * Math.max(Math.max(sale.limit, sale.stop), Math.max(market.lastPrice, bid));
        long before = account.orderValue();
        account.orders.add(sale);
        try {
            boolean raises = account.orderValue() > before;
            refuseIf(raises && exceedsLimit(account), RejectReason.MAX_SHORT_VALUE);
            refuseIf(raises && account.collateral() < account.required(), RejectReason.INSUFFICIENT_COLLATERAL);
        } finally {
            account.orders.remove(sale);
        }
    }

    /** Returns how much a buy may hold beyond the available money. */
    long admitBuy(ModelOrder buy) {
        ModelAccount account = buy.account;
        buy.covered = Math.clamp(account.owed - account.sum(order -> order.covered), 0, buy.open);
        refuseIf(account.mayOnlyReduce && buy.covered < buy.open, RejectReason.REDUCE_ONLY);
        if (buy.covered > 0) {
            buy.credit = Math.min(
                    buy.held() * buy.covered / buy.open, account.shortValueWithMargin() * buy.covered / account.owed);
        }
        long ofOpenSales = Math.ceilDiv(account.orderValue(), 2);
        return Math.clamp(account.collateral() - ofOpenSales, 0, buy.credit);
    }

    void setLimit(ModelAccount account, long limit) {
        account.shortLimit = limit;
        for (ModelOrder order : List.copyOf(account.orders).reversed()) {
            if (order.sellsShort && (limit == 0 || (account.orderValue() > 0 && exceedsLimit(account)))) {
                market.cancel(order);
                market.count("orders cancelled by a short limit");
            }
        }
    }

    void markAll() {
        market.traders().forEach(this::mark);
    }

    /** Follows a split, a dividend or an amendment. */
    void restate(ModelAccount account) {
        mark(account);
        for (ModelOrder order : account.orders) {
            order.covered = order.covered == 0 ? 0 : Math.min(order.open, account.owed);
            order.credit = order.covered == 0 ? 0 : Math.min(order.credit, order.held());
        }
    }

    /** Ends each command. */
    void findUncovered() {
        for (ModelAccount account : market.traders()) {
            account.countOwed(market.lastPrice);
            if (account.mayOnlyReduce) {
                account.mayOnlyReduce = account.isUncovered();
            } else if (account.isUncovered()) {
                cancelUntilCovered(account);
                account.mayOnlyReduce = account.isUncovered();
                market.countIf(account.mayOnlyReduce, "accounts that may only reduce");
            }
        }
    }

    private void cancelUntilCovered(ModelAccount account) {
        for (ModelOrder order : List.copyOf(account.orders).reversed()) {
            boolean onlyCovers = order.covered == order.open && account.sum(each -> each.covered) <= account.owed;
            if (account.isUncovered() && (order.buy ? !onlyCovers : order.sellsShort)) {
                market.cancel(order);
                market.count("orders cancelled as reduce-only");
            }
        }
    }

    private void mark(ModelAccount account) {
        account.countOwed(market.lastPrice);
        account.shortValue = account.owed * market.lastPrice;
        market.countIf(account.owed > 0, "marks");
    }

    private static boolean exceedsLimit(ModelAccount account) {
        return account.shortValue + account.orderValue() > account.shortLimit;
    }
}
