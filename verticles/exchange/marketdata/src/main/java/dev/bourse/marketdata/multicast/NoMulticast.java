package dev.bourse.marketdata.multicast;

import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.reader.MarketReader;

/** Replaces the sender if multicast is disabled. */
public final class NoMulticast implements MarketReader.Sender {
    @Override
    public void follow(MarketModel market) {
        // Nothing is sent.
    }

    @Override
    public void skipHistory() {
        // Nothing is sent.
    }

    @Override
    public int work(long nowNanos) {
        return 0;
    }

    @Override
    public boolean polls() {
        return false;
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
