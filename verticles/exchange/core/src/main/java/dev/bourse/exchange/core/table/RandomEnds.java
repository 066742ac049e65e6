package dev.bourse.exchange.core.table;

import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SeedAuctionsDecoder;
import dev.bourse.market.snapshot.Snapshot;
import java.util.concurrent.TimeUnit;

/**
 * The random delays of the ends of auctions. Each is a keyed hash, SipHash-2-4, of the instrument and the time. Every
 * node computes the same one, but earlier delays tell a trader nothing about the next. Not thread-safe.
 */
public final class RandomEnds {
    private final long[] key = new long[2];
    private long v0;
    private long v1;
    private long v2;
    private long v3;

    /** Sets the secret of the hash. It is never rejected. */
    public RejectReason seed(SeedAuctionsDecoder command) {
        key[0] = command.first();
        key[1] = command.second();
        return RejectReason.NULL_VAL;
    }

    public boolean isSeeded() {
        return (key[0] | key[1]) != 0;
    }

    /**
     * Returns the end of an auction that is due at the given time, including its random delay. Both are in
     * microseconds.
     */
    public long after(CoreInstrument instrument, long due) {
        long longest = TimeUnit.SECONDS.toMicros(instrument.durations.randomEndSeconds());
        return isSeeded() && longest > 0 ? due + 1 + Long.remainderUnsigned(hash(instrument.id, due), longest) : due;
    }

    /** Saves or loads the secret. */
    public void transfer(Snapshot snapshot) {
        for (int i = 0; i < key.length; i++) {
            key[i] = snapshot.number("secret of the auctions", key[i]);
        }
    }

    /** Returns the hash of 16 bytes. */
    public long hash(long first, long second) {
        v0 = key[0] ^ 0x736f6d6570736575L;
        v1 = key[1] ^ 0x646f72616e646f6dL;
        v2 = key[0] ^ 0x6c7967656e657261L;
        v3 = key[1] ^ 0x7465646279746573L;
        absorb(first);
        absorb(second);
        absorb(16L << 56);
        v2 ^= 0xff;
        mix(4);
        return v0 ^ v1 ^ v2 ^ v3;
    }

    private void absorb(long word) {
        v3 ^= word;
        mix(2);
        v0 ^= word;
    }

    private void mix(int rounds) {
        for (int i = 0; i < rounds; i++) {
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 = Long.rotateLeft(v0, 32) + v3;
            v2 += v1;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
        }
    }
}
