package dev.bourse.exchange.matching;

/** Calculates what an order would do in a book. It changes nothing and does not notify the listener. */
public final class BookPreview {
    private final BookState state;
    private final SweepEstimator estimator;
    private final Preconditions preconditions;

    BookPreview(BookState state, SweepEstimator estimator, Preconditions preconditions) {
        this.state = state;
        this.estimator = estimator;
        this.preconditions = preconditions;
    }

    /** Returns why the book would reject a new order, or {@link RejectReason#NONE}. */
    public RejectReason check(OrderRequest request) {
        return preconditions.checkNew(request);
    }

    /** Returns whether a stop order would trigger on arrival. */
    public boolean triggers(Side side, long stopPrice) {
        return state.phase == Phase.CONTINUOUS && state.isReached(side.code(), stopPrice);
    }

    /** Returns whether a new order would wait for its stop price or for the end of an auction. */
    public boolean waits(OrderRequest request) {
        boolean stop = request.type == OrderType.STOP || request.type == OrderType.STOP_LIMIT;
        return state.phase != Phase.CONTINUOUS
                || request.suspended
                || request.timeInForce.isForAuction()
                || (stop && !state.isReached(request.side.code(), request.stopPrice));
    }

    /**
     * Estimates what an order that does not wait would trade at once, with its self-trade prevention. If the order is
     * placed next, the total value of its trades does not exceed the estimate.
     */
    public void estimate(OrderRequest request, SweepEstimate out) {
        estimator.estimate(request, limit(request), request.quantity, SweepEstimator.ANY_VALUE, out);
    }

    /** Estimates the same for the highest quantity that is worth at most a value, in ticks times lots. */
    public void estimateUpTo(OrderRequest request, long value, SweepEstimate out) {
        estimator.estimate(request, limit(request), OrderRequest.MAX_QUANTITY, value, out);
    }

    /**
     * Returns the oldest order at the best price if an order with this limit reaches it, by its number in a numbered
     * store, or -1.
     */
    public int firstMatch(Side side, long price) {
        return state.firstMatch(side.code(), price);
    }

    /** Returns the order of a side that is next by price and time, by the numbers in a numbered store, or -1. */
    public int nextByPriority(Side side, int number) {
        return state.nextByPriority(side.code(), number);
    }

    /** Returns the level at which an order would probably rest, for {@link OrderStore#readTailAhead}. */
    public int guessLevel(Side side, long price) {
        return state.sides[side.code()].guess(BookState.key(side.code(), price));
    }

    private long limit(OrderRequest request) {
        int side = request.side.code();
        boolean anyPrice = request.type == OrderType.MARKET
                || request.type == OrderType.STOP
                || request.timeInForce == TimeInForce.FOK_BUDGET;
        return anyPrice ? state.guard.limit(side) : BookState.limit(BookState.key(side, request.price));
    }
}
