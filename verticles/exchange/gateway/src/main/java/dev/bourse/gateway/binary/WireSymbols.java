package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import java.util.stream.IntStream;
import org.agrona.collections.Long2ObjectHashMap;

/** Finds the instrument of an order without creating a string for its symbol. Not thread-safe. */
final class WireSymbols {
    private final Long2ObjectHashMap<Symbol> byHash = new Long2ObjectHashMap<>();

    /** The 16 bytes of a symbol, and their text. */
    private record Symbol(long first, long second, String text) {}

    /** Fails as {@link ReadModel#tradable} does. */
    ListedInstrument instrumentOf(PlaceOrderDecoder order, ReadModel model) {
        int offset = order.offset() + PlaceOrderDecoder.symbolEncodingOffset();
        long first = order.buffer().getLong(offset);
        long second = order.buffer().getLong(offset + Long.BYTES);
        long hash = first * 0x9E3779B97F4A7C15L + second;
        Symbol known = byHash.get(hash);
        if (known != null && known.first() == first && known.second() == second) {
            return model.tradable(known.text());
        }
        String text = order.symbol();
        ListedInstrument instrument = model.tradable(text);
        if (isZeroPadded(order, text.length())) {
            byHash.put(hash, new Symbol(first, second, text));
        }
        return instrument;
    }

    /** A client could otherwise fill the cache by varying the padding. */
    private static boolean isZeroPadded(PlaceOrderDecoder order, int length) {
        return IntStream.range(length, PlaceOrderDecoder.symbolLength()).allMatch(at -> order.symbol(at) == 0);
    }
}
