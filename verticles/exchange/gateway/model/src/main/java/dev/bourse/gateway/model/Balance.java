package dev.bourse.gateway.model;

import dev.bourse.market.snapshot.Snapshot;

/** An account's balance of an asset, in smallest units. Not thread-safe. */
public final class Balance {
    long available;
    long held;

    /** The amount that can be used. */
    public long available() {
        return available;
    }

    /** The amount that is reserved for open orders. */
    public long held() {
        return held;
    }

    /** The available and the held amount. */
    public long total() {
        return available + held;
    }

    void set(long newAvailable, long newHeld) {
        available = newAvailable;
        held = newHeld;
    }

    void hold(long amount) {
        available -= amount;
        held += amount;
    }

    void transfer(Snapshot snapshot) {
        available = snapshot.number("available", available);
        held = snapshot.number("held", held);
    }
}
