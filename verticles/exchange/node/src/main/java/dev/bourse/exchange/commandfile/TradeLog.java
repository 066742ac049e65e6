package dev.bourse.exchange.commandfile;

import dev.bourse.exchange.matching.MatchListener;
import dev.bourse.exchange.matching.OrderView;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.RejectReason;
import dev.bourse.exchange.protocol.CancelReason;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Counts trades and rejections of a book, and writes the trades as lines. */
final class TradeLog implements MatchListener {
    static final String HEADER =
            "seq,takerOrderId,takerUid,makerOrderId,makerUid,price,size,takerCompleted,makerCompleted\n";

    private final Appendable out;
    private final StringBuilder line = new StringBuilder(96);
    private long sequence;
    private long trades;
    private long volume;
    private long rejected;

    /** Creates a log and writes the header. */
    TradeLog(Appendable out) throws IOException {
        this.out = out;
        out.append(HEADER);
    }

    /** Sets the number of the command that causes the next events. */
    void sequence(long commandSequence) {
        sequence = commandSequence;
    }

    long trades() {
        return trades;
    }

    long volume() {
        return volume;
    }

    long rejected() {
        return rejected;
    }

    @Override
    public void matched(OrderView taker, OrderView maker, long price, long quantity) {
        trades++;
        volume += quantity;
        line.setLength(0);
        line.append(sequence).append(',').append(taker.orderId()).append(',').append(taker.accountId());
        line.append(',').append(maker.orderId()).append(',').append(maker.accountId());
        line.append(',').append(price).append(',').append(quantity);
        line.append(taker.remaining() == 0 ? ",1" : ",0").append(maker.remaining() == 0 ? ",1\n" : ",0\n");
        try {
            out.append(line);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void rejected(long orderId, long accountId, RejectReason reason) {
        rejected++;
    }

    @Override
    public void auctionMatched(OrderView buy, OrderView sell, long price, long quantity) {
        throw new IllegalStateException("unexpected auction, command files have continuous trading only");
    }

    // The tool writes trades and the final book only.

    @Override
    public void accepted(OrderView order) {}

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
