package dev.bourse.bench.matching;

import dev.bourse.exchange.matching.MatchListener;
import dev.bourse.exchange.matching.OrderView;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.RejectReason;
import dev.bourse.exchange.protocol.CancelReason;

/** Counts trades, traded lots, rejections and other events. */
final class CountingListener implements MatchListener {
    long trades;
    long volume;
    long rejections;
    long others;

    @Override
    public void accepted(OrderView order) {
        others++;
    }

    @Override
    public void rejected(long orderId, long accountId, RejectReason reason) {
        rejections++;
    }

    @Override
    public void matched(OrderView taker, OrderView maker, long price, long quantity) {
        trades++;
        volume += quantity;
    }

    @Override
    public void auctionMatched(OrderView buy, OrderView sell, long price, long quantity) {
        trades++;
        volume += quantity;
    }

    @Override
    public void rested(OrderView order, long displayed) {
        others++;
    }

    @Override
    public void stopped(OrderView order, long stopPrice) {
        others++;
    }

    @Override
    public void triggered(OrderView order, long stopPrice) {
        others++;
    }

    @Override
    public void replenished(OrderView order, long displayed) {
        others++;
    }

    @Override
    public void reduced(OrderView order, long by) {
        others++;
    }

    @Override
    public void replaced(OrderView order, boolean keptPriority) {
        others++;
    }

    @Override
    public void cancelled(OrderView order, CancelReason reason) {
        others++;
    }

    @Override
    public void referenceMoved(int bookId, long from, long to) {
        others++;
    }

    @Override
    public void phaseChanged(int bookId, Phase from, Phase to, boolean byPriceBand) {
        others++;
    }
}
