package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.protocol.AlpacaValues.text;
import static dev.bourse.alpaca.trading.OrderTicket.rule;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.gateway.model.ListedInstrument;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/**
 * What Alpaca refuses because of the position, the other orders or the last price, although the exchange would accept
 * it. The rules follow its pages "Orders at Alpaca" and "User Protection".
 *
 * @param position in shares, negative for a short one
 * @param working the account's other orders in the stock
 */
record BrokerRules(ListedInstrument stock, BigDecimal position, List<AlpacaOrder> working) {
    private static final BigDecimal CENT = new BigDecimal("0.01");

    static BrokerRules of(Blotter blotter, ListedInstrument stock) {
        return new BrokerRules(stock, AccountFigures.quantity(blotter.account, stock), blotter.orders.working(stock));
    }

    /** The rules for the new terms of an order. */
    BrokerRules without(AlpacaOrder order) {
        return new BrokerRules(
                stock,
                position,
                working.stream().filter(other -> !other.equals(order)).toList());
    }

    boolean closes(boolean buy) {
        return position.signum() == (buy ? -1 : 1);
    }

    /** The shares of the position that the working orders would close. */
    BigDecimal held() {
        return closing().stream().map(AlpacaOrder::remaining).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    void check(OrderTicket ticket) {
        boolean buy = ticket.buy();
        String intent = AlpacaOrder.intent(buy, closes(buy));
        ticket.intent()
                .ifPresent(sent -> rule(
                        sent.equals(intent), "position intent mismatch, inferred: " + intent + ", specified: " + sent));
        if (ticket.orderClass().isEmpty()) {
            checkWashTrade(buy, ticket.terms());
            checkStop(buy, ticket.terms());
        } else {
            checkLegs(ticket);
        }
        checkQuantity(buy, ticket.quantity());
        checkMinimum(ticket);
        checkAuction(ticket);
        if (!closes(buy) && working.stream().anyMatch(other -> other.buy != buy && !other.closes)) {
            throw AlpacaError.forbidden(
                    buy
                            ? "cannot open a long buy while a short sell order is open"
                            : "cannot open a short sell while a long buy order is open");
        }
        rule(buy || closes(buy) || !ticket.isFractional(), "fractional orders cannot be sold short");
    }

    /** A fractional purchase must be worth a dollar. */
    private void checkMinimum(OrderTicket ticket) {
        BigDecimal limit = ticket.terms().limit();
        BigDecimal cost = ticket.quantity()
                .multiply(limit.signum() > 0 ? limit : stock.tick().times(stock.marketPrice()));
        if (ticket.buy()
                && !closes(true)
                && ticket.isFractional()
                && cost.signum() > 0
                && cost.compareTo(BigDecimal.ONE) < 0) {
            throw AlpacaError.forbidden("cost basis must be >= minimal amount of order 1");
        }
    }

    /** No order may close more than the others leave of the position, so none crosses from long to short or back. */
    void checkQuantity(boolean buy, BigDecimal quantity) {
        BigDecimal available = position.abs().subtract(held()).max(BigDecimal.ZERO);
        if (closes(buy) && quantity.compareTo(available) > 0) {
            AlpacaError error = AlpacaError.forbidden("insufficient qty available for order (requested: "
                            + text(quantity) + ", available: " + text(available) + ")")
                    .with("available", text(available))
                    .with("existing_qty", text(position.abs()))
                    .with("held_for_orders", text(held()))
                    .with("symbol", stock.symbol());
            throw closing().isEmpty()
                    ? error
                    : error.with(
                            "related_orders",
                            closing().stream().map(order -> order.id).toList());
        }
    }

    /** Refuses a simple order that could trade with one of the other side. Trailing stops are exempt. */
    void checkWashTrade(boolean buy, AlpacaTerms terms) {
        for (AlpacaOrder other : working) {
            if (other.buy == buy || terms.trails() || other.terms.trails() || !other.group.orderClass.isEmpty()) {
                continue;
            }
            String reason;
            if (other.terms.limit().signum() == 0) {
                reason = "opposite side market/stop order exists";
            } else if (terms.limit().signum() == 0) {
                reason = "opposite side limit order exists. use complex/limit/stop_limit orders";
            } else if (terms.limit().compareTo(other.terms.limit()) != (buy ? -1 : 1)) {
                reason = buy
                        ? "sell order exists, buy limit price should be less than existing sell limit price"
                        : "buy order exists, sell limit price should be greater than existing buy limit price";
            } else {
                continue;
            }
            throw washTrade(other, reason);
        }
    }

    /**
     * Refuses a market order that would wait for an auction opposite an own limit, although Alpaca exempts orders with
     * legs. The exchange would cancel that limit, and a take-profit leg takes its stop with it.
     */
    private void checkAuction(OrderTicket ticket) {
        boolean waits =
                stock.phase() != Phase.CONTINUOUS || Set.of("opg", "cls").contains(ticket.timeInForce());
        if (waits && ticket.terms().type().equals("market")) {
            for (AlpacaOrder other : working) {
                if (other.buy != ticket.buy() && other.terms.type().equals("limit")) {
                    throw washTrade(other, "opposite side limit order would be in the same auction. use a limit order");
                }
            }
        }
    }

    private static AlpacaError washTrade(AlpacaOrder other, String reason) {
        return AlpacaError.forbidden("potential wash trade detected. use complex orders")
                .with("existing_order_id", other.id)
                .with("reject_reason", reason);
    }

    /** Refuses a stop price that the market has reached, and a trail that the next tick would reach. */
    void checkStop(boolean buy, AlpacaTerms terms) {
        BigDecimal last = StockAssets.lastPrice(stock);
        if (terms.trails()) {
            rule(
                    terms.trailPrice().signum() == 0 || terms.trailPrice().compareTo(last.movePointLeft(3)) >= 0,
                    "trail_price must be >= 0.1% of the stock price");
        } else if (terms.stop().signum() != 0
                && last.signum() != 0
                && terms.stop().compareTo(last) != (buy ? 1 : -1)) {
            throw AlpacaError.unprocessable("stop price must be " + (buy ? "greater" : "less") + " than current price")
                    .with("market_price", text(last))
                    .with("stop_price", text(terms.stop()));
        }
    }

    private void checkLegs(OrderTicket ticket) {
        boolean isOco = ticket.orderClass().equals("oco");
        rule(
                closes(ticket.buy()) == isOco,
                ticket.orderClass() + " orders must be " + (isOco ? "exit" : "entry") + " orders");
        boolean exitSells = ticket.buy() != isOco;
        BigDecimal last = StockAssets.lastPrice(stock);
        BigDecimal stop = ticket.stopLoss().stop();
        // An entry with a stop price of its own does not trade at the present price.
        if (ticket.terms().stop().signum() == 0) {
            checkDistance("stop_loss.stop_price", stop, !exitSells, last);
        }
        checkDistance("stop_loss.stop_price", stop, !exitSells, ticket.likelyPrice());
        if (!isOco) {
            checkDistance("take_profit.limit_price", ticket.takeProfit(), exitSells, ticket.likelyPrice());
        }
    }

    private static void checkDistance(String name, BigDecimal price, boolean above, BigDecimal base) {
        BigDecimal distance = above ? price.subtract(base) : base.subtract(price);
        if (price.signum() != 0 && base.signum() != 0 && distance.compareTo(CENT) < 0) {
            throw AlpacaError.unprocessable(
                            name + " must be " + (above ? ">= base_price +" : "<= base_price -") + " 0.01")
                    .with("base_price", text(base));
        }
    }

    private List<AlpacaOrder> closing() {
        return working.stream().filter(order -> closes(order.buy)).toList();
    }
}
