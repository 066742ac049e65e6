package dev.bourse.reporting.live;

/** The fields of an open order that its risk depends on. */
final class OpenOrder {
    final int account;
    final int instrument;
    final boolean buy;
    long remaining;

    OpenOrder(int account, int instrument, boolean buy, long remaining) {
        this.account = account;
        this.instrument = instrument;
        this.buy = buy;
        this.remaining = remaining;
    }
}
