package dev.bourse.reporting.live;

import dev.bourse.market.snapshot.Snapshot;

/** The fields of an open order that its risk depends on. */
final class OpenOrder {
    int account;
    int instrument;
    boolean buy;
    long remaining;

    OpenOrder(int account, int instrument, boolean buy, long remaining) {
        this.account = account;
        this.instrument = instrument;
        this.buy = buy;
        this.remaining = remaining;
    }

    void transfer(Snapshot snapshot) {
        account = snapshot.integer("account", account);
        instrument = snapshot.integer("instrument", instrument);
        buy = snapshot.flag("buy", buy);
        remaining = snapshot.number("remaining", remaining);
    }
}
