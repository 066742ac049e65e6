package dev.bourse.simulation.backtest;

import dev.bourse.exchange.matching.CancelReason;
import dev.bourse.exchange.matching.NoOpListener;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.OrderView;
import dev.bourse.exchange.matching.RejectReason;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.TickFlags;
import dev.bourse.simulation.backtest.BacktestListener.Fill;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Matches the orders of a strategy with the recorded market of one instrument, in the order book of the exchange. The
 * market offers its best bid and ask. Without quotes, it offers each trade at the moment of that trade.
 *
 * <p>An offer is in the book only while it is matched, so crossed quotes do not trade with each other.
 */
final class SimulatedVenue {
    /** The id of the market's account and of its order. */
    private static final long MARKET = 0;

    private static final long STRATEGY = 1;
    /** A lot is worth at least 10^-10 of the cash. So the largest order of a book is worth 100 times the cash. */
    private static final int LOT_DECIMALS = 10;

    /** A trade outside a quote that is older than this shows a gap in the recorded quotes. */
    private static final long STALE_MILLIS = 60_000;

    private final Instrument instrument;
    private final BacktestTerms terms;
    private final Consumer<Fill> fills;
    private final OrderBook book = new OrderBook(0, new OrderStore(4), new Executions());
    private final OrderRequest request = new OrderRequest();
    private final Map<Long, OpenOrder> open = new LinkedHashMap<>();
    private Offer bid = Offer.none();
    private Offer ask = Offer.none();
    private Offer matching = Offer.none();
    private boolean quoted;
    private long quotedAt;
    private long lot;
    private long orders;
    private long now;

    /** A recorded price, with the part of its size that the strategy has not taken. A size of 0 is unlimited. */
    private static final class Offer {
        private final long price;
        private final long size;
        private long left;

        Offer(long price, long size) {
            this.price = price;
            this.size = size;
            this.left = size == 0 ? Long.MAX_VALUE : size;
        }

        static Offer none() {
            return new Offer(0, -1);
        }
    }

    private static final class OpenOrder {
        private final long id;
        private final Signal signal;
        private final Side side;
        private final long limit;
        private long lots;
        private boolean resting;
        private BigDecimal exactFee = BigDecimal.ZERO;

        OpenOrder(long id, Signal signal, long signedLots, long limit) {
            this.id = id;
            this.signal = signal;
            this.side = signedLots > 0 ? Side.BUY : Side.SELL;
            this.limit = limit;
            this.lots = Math.abs(signedLots);
        }
    }

    SimulatedVenue(Instrument instrument, BacktestTerms terms, Consumer<Fill> fills) {
        this.instrument = instrument;
        this.terms = terms;
        this.fills = fills;
        this.lot = instrument.lotSize();
    }

    /** Chooses the lot by the first price. */
    void list(BigDecimal price) {
        BigDecimal least = terms.cash().movePointLeft(LOT_DECIMALS);
        while (price.signum() != 0
                && lot < Long.MAX_VALUE / 10
                && quantity(1).multiply(price.abs()).compareTo(least) < 0) {
            lot *= 10;
        }
    }

    /** Rounds a quantity toward zero to whole lots. */
    BigDecimal wholeLots(BigDecimal quantity) {
        return quantity(lots(quantity));
    }

    boolean hasOpenOrders() {
        return !open.isEmpty();
    }

    long orders() {
        return orders;
    }

    /** Places a limit order, or a market order if there is no limit. A negative quantity sells. */
    void place(long time, Signal signal, BigDecimal quantity, Optional<BigDecimal> limit) {
        long lots = lots(quantity);
        if (lots == 0) {
            return;
        }
        RoundingMode cautious = lots > 0 ? RoundingMode.FLOOR : RoundingMode.CEILING;
        long units = limit.map(price -> price.setScale(instrument.priceDecimals(), cautious)
                        .unscaledValue()
                        .longValueExact())
                .orElse(OrderBook.NO_PRICE);
        orders++;
        open.put(orders, new OpenOrder(orders, signal, lots, units));
        now = time;
        if (quoted) {
            take(bid, ask);
        }
    }

    void cancelOrders() {
        book.cancelAccount(STRATEGY);
        open.clear();
    }

    /** A split ends all orders and quotes, because their prices are those of the old shares. */
    void split() {
        cancelOrders();
        bid = Offer.none();
        ask = Offer.none();
    }

    /** A quote that repeats price and size does not bring back what the strategy has taken. */
    void quote(long time, long price, long size, int flags) {
        Offer offer = (flags & TickFlags.EMPTY) == 0 ? new Offer(price, size) : Offer.none();
        if (TickFlags.kind(flags) == TickFlags.BID) {
            bid = changed(bid, offer);
        } else {
            ask = changed(ask, offer);
        }
        quoted = true;
        quotedAt = time;
        now = time;
        if ((flags & TickFlags.ASK_FOLLOWS) == 0 && !open.isEmpty()) {
            offer(bid, Side.BUY, bid.price, TimeInForce.IOC);
            offer(ask, Side.SELL, ask.price, TimeInForce.IOC);
            take(bid, ask);
        }
    }

    private static Offer changed(Offer before, Offer after) {
        return before.price == after.price && before.size == after.size ? before : after;
    }

    /** A resting order is last in its queue, so only a trade beyond its limit fills it. */
    void trade(long time, long price, long size) {
        if (time - quotedAt > STALE_MILLIS && (price < bid.price || price > ask.price)) {
            quoted = false;
        }
        if (open.isEmpty()) {
            return;
        }
        now = time;
        Offer trade = new Offer(price, size);
        offer(trade, Side.BUY, price - 1, TimeInForce.IOC);
        offer(trade, Side.SELL, price + 1, TimeInForce.IOC);
        if (!quoted) {
            take(trade, trade);
        }
    }

    /** Fills the resting orders whose limits the prices of a bar have passed. */
    void range(long time, long low, long high, long volume) {
        if (!open.isEmpty()) {
            now = time;
            Offer traded = new Offer(low, volume);
            offer(traded, Side.BUY, high - 1, TimeInForce.IOC);
            offer(traded, Side.SELL, low + 1, TimeInForce.IOC);
        }
    }

    /** Sends the orders that are not in the book to it. The rest of a market order waits for the next offer. */
    private void take(Offer buyer, Offer seller) {
        for (OpenOrder order : List.copyOf(open.values())) {
            if (order.resting) {
                continue;
            }
            if (order.side == Side.BUY) {
                offer(seller, Side.SELL, Math.addExact(seller.price, terms.slippage(seller.price)), TimeInForce.GTC);
            } else {
                offer(buyer, Side.BUY, Math.subtractExact(buyer.price, terms.slippage(buyer.price)), TimeInForce.GTC);
            }
            send(order);
            book.cancel(MARKET, MARKET);
        }
    }

    private void send(OpenOrder order) {
        order.resting = order.limit != OrderBook.NO_PRICE;
        request.limit(order.id, STRATEGY, 0, order.side, TimeInForce.GTC, order.limit, order.lots);
        request.selfTradePrevention = SelfTradePrevention.CANCEL_RESTING;
        if (!order.resting) {
            if (matching.left < lot) {
                return;
            }
            request.kind(OrderType.MARKET, TimeInForce.IOC, SelfTradePrevention.CANCEL_RESTING);
            request.quantity = Math.min(order.lots, lotsLeft(matching));
        }
        RejectReason reason = book.place(request);
        if (reason != RejectReason.NONE) {
            throw new IllegalArgumentException("the book of " + instrument.symbol() + " rejects an order of "
                    + quantity(order.lots) + ": " + reason);
        }
    }

    private void offer(Offer offer, Side side, long price, TimeInForce timeInForce) {
        matching = offer;
        if (offer.left >= lot) {
            book.place(request.limit(MARKET, MARKET, 0, side, timeInForce, price, lotsLeft(offer)));
        }
    }

    private long lotsLeft(Offer offer) {
        return Math.min(offer.left / lot, OrderRequest.MAX_QUANTITY);
    }

    private long lots(BigDecimal quantity) {
        return quantity.divide(quantity(1), 0, RoundingMode.DOWN).longValueExact();
    }

    private BigDecimal quantity(long lots) {
        return BigDecimal.valueOf(lot, instrument.sizeDecimals()).multiply(BigDecimal.valueOf(lots));
    }

    private final class Executions extends NoOpListener {
        /** The fee of a whole order is rounded down once. Each fill pays what it adds. */
        @Override
        public void matched(OrderView taker, OrderView maker, long units, long lots) {
            boolean isMaker = maker.accountId() == STRATEGY;
            OpenOrder order = Objects.requireNonNull(open.get((isMaker ? maker : taker).orderId()));
            matching.left -= matching.size == 0 ? 0 : lots * lot;
            order.lots -= lots;
            if (order.lots == 0) {
                open.remove(order.id);
            }
            BigDecimal price = BigDecimal.valueOf(units, instrument.priceDecimals());
            BigDecimal paid = order.exactFee.setScale(terms.moneyDecimals(), RoundingMode.DOWN);
            order.exactFee = order.exactFee.add(terms.fees().of(quantity(lots), price, isMaker));
            BigDecimal fee = order.exactFee
                    .setScale(terms.moneyDecimals(), RoundingMode.DOWN)
                    .subtract(paid);
            BigDecimal quantity = quantity(order.side == Side.BUY ? lots : -lots);
            fills.accept(new Fill(now, order.id, order.signal, quantity, price, fee, isMaker));
        }

        @Override
        public void cancelled(OrderView order, CancelReason reason) {
            open.remove(order.orderId());
        }
    }
}
