package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;

/** Ignores all events. A listener that needs few of them can extend it. */
public class NoOpListener implements MatchListener {
    @Override
    public void accepted(OrderView order) {}

    @Override
    public void rejected(long orderId, long accountId, RejectReason reason) {}

    @Override
    public void matched(OrderView taker, OrderView maker, long price, long quantity) {}

    @Override
    public void auctionMatched(OrderView buy, OrderView sell, long price, long quantity) {}

    @Override
    public void rested(OrderView order, long displayed) {}

    @Override
    public void stopped(OrderView order, long stopPrice) {}

    @Override
    public void triggered(OrderView order, long stopPrice) {}

    @Override
    public void replenished(OrderView order, long displayed) {}

    @Override
    public void reduced(OrderView order, long by) {}

    @Override
    public void replaced(OrderView order, boolean keptPriority) {}

    @Override
    public void cancelled(OrderView order, CancelReason reason) {}

    @Override
    public void referenceMoved(int bookId, long from, long to) {}

    @Override
    public void phaseChanged(int bookId, Phase from, Phase to, boolean byPriceBand) {}
}
