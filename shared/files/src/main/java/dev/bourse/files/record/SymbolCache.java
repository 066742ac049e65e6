package dev.bourse.files.record;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Caches instruments by the bytes of their symbols, so that a lookup creates no string. Uses open addressing. Unknown
 * symbols are not cached, so invalid input cannot fill the cache. Used by one thread.
 */
public final class SymbolCache {

    private final InstrumentDirectory instruments;
    private byte[][] keys = new byte[1024][];
    /** The first eight bytes of each key. For most symbols, that is the whole key. */
    private long[] heads = new long[1024];

    private @Nullable Instrument[] values = new @Nullable Instrument[1024];
    private int size;
    private int version;

    /** Creates an empty cache. */
    public SymbolCache(InstrumentDirectory instruments) {
        this.instruments = instruments;
        this.version = instruments.version();
    }

    /** Clears the cache if instruments were added or removed. Call once for each block of records. */
    public void refresh() {
        int current = instruments.version();
        if (current != version) {
            version = current;
            Arrays.fill(keys, null);
            Arrays.fill(values, null);
            size = 0;
        }
    }

    /** The instrument with the symbol {@code bytes[from, to)}, null if there is none. */
    public @Nullable Instrument find(byte[] bytes, int from, int to) {
        int mask = keys.length - 1;
        long head = ByteSearch.head(bytes, from, to);
        int slot = hash(bytes, from, to) & mask;
        while (values[slot] != null) {
            byte[] key = keys[slot];
            if (heads[slot] == head
                    && key.length == to - from
                    && (key.length <= Long.BYTES || Arrays.equals(key, 0, key.length, bytes, from, to))) {
                return values[slot];
            }
            slot = (slot + 1) & mask;
        }
        return wellFormed(bytes, from, to) ? remember(instruments.find(text(bytes, from, to))) : null;
    }

    /** Adds an instrument for a symbol that {@link #find} did not find. Null if the symbol is rejected. */
    public @Nullable Instrument findOrAdd(byte[] bytes, int from, int to, int priceDecimals, int sizeDecimals) {
        if (!wellFormed(bytes, from, to)) {
            return null;
        }
        return remember(instruments.findOrAdd(
                new InstrumentDraft(text(bytes, from, to), priceDecimals, sizeDecimals, 1, 1, 0)));
    }

    /** The reason to reject a symbol that has no instrument. */
    public static RecordVerdict refusal(byte[] bytes, int from, int to) {
        return wellFormed(bytes, from, to) ? RecordVerdict.UNKNOWN_SYMBOL : RecordVerdict.SYMBOL;
    }

    /**
     * The form of {@link Instrument#symbol()}. Symbols that begin with '^' are calculated, such as an index, so feeds
     * cannot use them.
     */
    private static boolean wellFormed(byte[] bytes, int from, int to) {
        return to > from && bytes[from] != '^' && Instrument.isSymbol(text(bytes, from, to));
    }

    private @Nullable Instrument remember(Optional<Instrument> found) {
        if (found.isEmpty()) {
            return null;
        }
        if (size * 2 >= keys.length) {
            grow();
        }
        Instrument instrument = found.get();
        put(instrument.symbol().getBytes(StandardCharsets.US_ASCII), instrument);
        return instrument;
    }

    private void grow() {
        byte[][] oldKeys = keys;
        @Nullable Instrument[] oldValues = values;
        keys = new byte[oldKeys.length * 2][];
        heads = new long[keys.length];
        values = new @Nullable Instrument[oldKeys.length * 2];
        size = 0;
        for (int slot = 0; slot < oldKeys.length; slot++) {
            Instrument value = oldValues[slot];
            if (value != null) {
                put(oldKeys[slot], value);
            }
        }
    }

    private void put(byte[] key, Instrument instrument) {
        int mask = keys.length - 1;
        int slot = hash(key, 0, key.length) & mask;
        while (values[slot] != null) {
            slot = (slot + 1) & mask;
        }
        keys[slot] = key;
        heads[slot] = ByteSearch.head(key, 0, key.length);
        values[slot] = instrument;
        size++;
    }

    private static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.US_ASCII);
    }

    private static int hash(byte[] bytes, int from, int to) {
        long hash = ByteSearch.head(bytes, from, to);
        for (int at = from + Long.BYTES; at < to; at += Long.BYTES) {
            hash = hash * 31 + ByteSearch.head(bytes, at, to);
        }
        return ByteSearch.hash(hash);
    }
}
