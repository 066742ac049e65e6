package dev.bourse.exchange.matching;

import org.jspecify.annotations.Nullable;

/** An order of the {@link NaiveBook}. */
final class NaiveOrder {
    long id;
    long account;
    int user;
    Side side = Side.BUY;
    OrderType type = OrderType.LIMIT;
    TimeInForce timeInForce = TimeInForce.GTC;
    long price;
    long displayed;
    long hidden;
    long filled;
    long peak;
    long stopPrice;
    long expiry;
    boolean postOnly;
    boolean triggered;
    boolean parked;
    /** Whether the order is a triggered stop that has got the edge of the band as its limit. */
    boolean atBand;

    SelfTradePrevention selfTrade = SelfTradePrevention.NONE;

    static NaiveOrder of(OrderRequest request) {
        NaiveOrder order = new NaiveOrder();
        order.id = request.orderId;
        order.account = request.accountId;
        order.user = request.user;
        order.side = request.side;
        order.type = request.type;
        order.timeInForce = request.timeInForce;
        order.price = request.price;
        order.displayed = request.quantity;
        order.peak = request.displayQuantity;
        order.stopPrice = request.stopPrice;
        order.expiry = request.expiry;
        order.postOnly = request.postOnly;
        order.selfTrade = request.selfTradePrevention;
        return order;
    }

    NaiveOrder copy() {
        NaiveOrder copy = new NaiveOrder();
        copy.id = id;
        copy.account = account;
        copy.user = user;
        copy.side = side;
        copy.type = type;
        copy.timeInForce = timeInForce;
        copy.price = price;
        copy.displayed = displayed;
        copy.hidden = hidden;
        copy.filled = filled;
        copy.peak = peak;
        copy.stopPrice = stopPrice;
        copy.expiry = expiry;
        copy.postOnly = postOnly;
        copy.selfTrade = selfTrade;
        return copy;
    }

    /** The order as events show it. */
    OrderView view() {
        long left = left();
        return new OrderView() {
            @Override
            public int bookId() {
                return 0;
            }

            @Override
            public long orderId() {
                return id;
            }

            @Override
            public long accountId() {
                return account;
            }

            @Override
            public int user() {
                return user;
            }

            @Override
            public Side side() {
                return side;
            }

            @Override
            public long price() {
                return price;
            }

            @Override
            public long remaining() {
                return left;
            }
        };
    }

    long left() {
        return displayed + hidden;
    }

    long hiddenLots(long parts) {
        return Math.min(hidden, parts * peak);
    }

    /** The worst price that the collar allowed an order without a limit on arrival. */
    @Nullable
    Long worst;

    boolean waits() {
        return type == OrderType.STOP || type == OrderType.STOP_LIMIT;
    }

    boolean anyPrice() {
        return type == OrderType.MARKET || timeInForce == TimeInForce.FOK_BUDGET;
    }

    boolean accepts(long makerPrice) {
        Long limit = anyPrice() ? worst : (Long) price;
        return limit == null || (side == Side.BUY ? makerPrice <= limit : makerPrice >= limit);
    }

    /** Returns whether the order is willing to trade at the price of an auction. */
    boolean countsAt(long auctionPrice) {
        return type == OrderType.MARKET || accepts(auctionPrice);
    }

    /** The highest price that a market buy can pay in an auction. It follows from the value that the caller gave it. */
    static long affordable(OrderView order, long price) {
        if (order.side() == Side.SELL || price == Long.MAX_VALUE) {
            return price;
        }
        int funds = Math.floorMod(order.user(), 64);
        return funds == 0 ? OrderBook.NO_PRICE : Math.min(price, funds < 24 ? 90 + funds : price);
    }

    /** Returns whether this order comes after a new one. */
    boolean isBehind(NaiveOrder order) {
        if (order.parked) {
            return false;
        }
        if (type == OrderType.MARKET || order.type == OrderType.MARKET) {
            return type != OrderType.MARKET;
        }
        if (order.waits()) {
            return order.side == Side.BUY ? stopPrice > order.stopPrice : stopPrice < order.stopPrice;
        }
        return order.side == Side.BUY ? price < order.price : price > order.price;
    }
}
