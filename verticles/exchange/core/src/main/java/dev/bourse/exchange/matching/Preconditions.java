package dev.bourse.exchange.matching;

/**
 * Decides whether the book can execute a request: that it is complete, and that conditions such as fill-or-kill and
 * post-only hold. The book accepts any price. The exchange's rules for prices are in the package {@code risk}.
 */
final class Preconditions {
    private final BookState state;
    private final SweepEstimator estimator;

    Preconditions(BookState state, SweepEstimator estimator) {
        this.state = state;
        this.estimator = estimator;
    }

    /** Returns why a new order is rejected, or NONE. */
    RejectReason checkNew(OrderRequest request) {
        RejectReason fields = checkFields(request);
        if (fields != RejectReason.NONE) {
            return fields;
        }
        if (state.store.find(request.orderId) != 0) {
            return RejectReason.DUPLICATE_ORDER_ID;
        }
        if (isFull(request.side.code())) {
            return RejectReason.SIDE_FULL;
        }
        if (state.phase != Phase.CONTINUOUS || request.timeInForce.isForAuction()) {
            return checkPhase(request);
        }
        return isPlain(request) ? RejectReason.NONE : checkTrades(request);
    }

    /** Returns whether a post-only order would trade at once at this price. */
    boolean violatesPostOnly(int flags, long price) {
        return (flags & OrderFlags.POST_ONLY) != 0
                && state.phase == Phase.CONTINUOUS
                && crosses(flags & OrderFlags.SIDE, price);
    }

    private static boolean isStop(OrderRequest request) {
        return request.type == OrderType.STOP || request.type == OrderType.STOP_LIMIT;
    }

    private static boolean isPlain(OrderRequest request) {
        return request.timeInForce != TimeInForce.FOK
                && request.timeInForce != TimeInForce.FOK_BUDGET
                && request.minimumQuantity == 0
                && !request.postOnly;
    }

    private RejectReason checkFields(OrderRequest request) {
        if (request.quantity < 1 || request.quantity > OrderRequest.MAX_QUANTITY) {
            return RejectReason.INVALID_QUANTITY;
        }
        if (request.price == OrderBook.NO_PRICE && request.type != OrderType.MARKET && request.type != OrderType.STOP) {
            return RejectReason.INVALID_PRICE;
        }
        boolean simple = request.type == OrderType.LIMIT
                && request.displayQuantity == 0
                && request.minimumQuantity == 0
                && !request.postOnly
                && request.timeInForce != TimeInForce.GTD;
        return simple ? RejectReason.NONE : checkRareFields(request);
    }

    private RejectReason checkRareFields(OrderRequest request) {
        TimeInForce timeInForce = request.timeInForce;
        boolean stop = isStop(request);
        boolean killed = timeInForce == TimeInForce.FOK || timeInForce == TimeInForce.FOK_BUDGET;
        boolean market = request.type == OrderType.MARKET;
        boolean limit = request.type == OrderType.LIMIT;
        if ((stop && (killed || timeInForce.isForAuction()))
                || (market && (timeInForce.rests() || timeInForce == TimeInForce.FOK_BUDGET))) {
            return RejectReason.INVALID_TIME_IN_FORCE;
        }
        if (stop && request.stopPrice == OrderBook.NO_PRICE) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        boolean hasLimit = limit || request.type == OrderType.STOP_LIMIT;
        boolean iceberg = request.displayQuantity != 0;
        if (request.displayQuantity < 0
                || request.displayQuantity > request.quantity
                || (iceberg && !(hasLimit && timeInForce.rests()))) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        if (request.minimumQuantity < 0
                || request.minimumQuantity > request.quantity
                || (request.minimumQuantity != 0 && (stop || timeInForce.isForAuction()))) {
            return RejectReason.INVALID_MINIMUM_QUANTITY;
        }
        if (request.postOnly && !(limit && timeInForce.rests() && request.minimumQuantity == 0)) {
            return RejectReason.INVALID_POST_ONLY;
        }
        return timeInForce == TimeInForce.GTD && request.expiry <= state.now
                ? RejectReason.INVALID_EXPIRY
                : RejectReason.NONE;
    }

    private RejectReason checkPhase(OrderRequest request) {
        TimeInForce time = request.timeInForce;
        boolean market = request.type == OrderType.MARKET;
        boolean canWait = isStop(request)
                || ((time.rests() || time.isForAuction() || (market && time == TimeInForce.IOC))
                        && request.minimumQuantity == 0);
        return canWait && state.takes(market) ? RejectReason.NONE : RejectReason.PHASE;
    }

    private RejectReason checkTrades(OrderRequest request) {
        long limit = request.type == OrderType.MARKET
                ? state.guard.limit(request.side.code())
                : BookState.limit(BookState.key(request.side.code(), request.price));
        if (request.postOnly && crosses(request.side.code(), request.price)) {
            return RejectReason.WOULD_TRADE;
        }
        if (request.timeInForce == TimeInForce.FOK) {
            return estimator.checkFill(request, limit, request.quantity, RejectReason.CANNOT_FILL);
        }
        if (request.timeInForce == TimeInForce.FOK_BUDGET) {
            return estimator.checkFunds(request);
        }
        return request.minimumQuantity == 0
                ? RejectReason.NONE
                : estimator.checkFill(request, limit, request.minimumQuantity, RejectReason.BELOW_MINIMUM_QUANTITY);
    }

    private boolean crosses(int side, long price) {
        PriceLevels other = state.sides[side ^ OrderFlags.SIDE];
        return other.best() != 0 && other.bestKey() <= BookState.limit(BookState.key(side, price));
    }

    private boolean isFull(int side) {
        // A side never has more orders than the store. This avoids reading the side and its waiting stop orders.
        return state.store.size() >= OrderBook.MAX_ORDERS_PER_SIDE
                && state.sides[side].orderCount() + state.asideCount(side) >= OrderBook.MAX_ORDERS_PER_SIDE;
    }
}
