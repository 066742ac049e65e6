package dev.bourse.web.view;

import dev.bourse.market.message.StateField;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.RowColumn;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The row of one instrument as JSON, shared by all clients. Its values are ordered by how often they change: those of
 * each tick, the signal, and the prices of the day. A client gets the row only as far as it has changed for that
 * client, so one encoding serves all. Used by one thread.
 */
final class EncodedRow {
    private byte[] json = {};
    private int endOfTick;
    private int endOfSignal;
    private int endOfDay;
    private long version;
    private long signalVersion;
    private long dayVersion;
    private @Nullable String signal;
    private long high = StateField.ABSENT;
    private long low = StateField.ABSENT;
    private long base = StateField.ABSENT;

    /** Encodes the row again if it has changed. */
    void refresh(MarketView market, int slot, JsonWriter scratch) {
        if (version != market.version(slot)) {
            takeChanges(market, slot);
            encode(market, slot, scratch);
        }
    }

    /**
     * Writes the row as far as it has changed since the market version that the client has seen, which is 0 for none.
     */
    void write(JsonWriter out, long seen) {
        int end = dayVersion > seen ? endOfDay : signalVersion > seen ? endOfSignal : endOfTick;
        out.begin('[').encoded(json, end).end(']');
    }

    /** A value that changed and came back between two calls has not changed, because no client saw it. */
    private void takeChanges(MarketView market, int slot) {
        boolean isFirst = version == 0;
        version = market.version(slot);
        if (!Objects.equals(signal, market.signalClass(slot))) {
            signal = market.signalClass(slot);
            signalVersion = version;
        }
        long nextHigh = market.value(slot, RowColumn.HIGH);
        long nextLow = market.value(slot, RowColumn.LOW);
        long nextBase = market.changeBase(slot);
        if (isFirst || high != nextHigh || low != nextLow || base != nextBase) {
            high = nextHigh;
            low = nextLow;
            base = nextBase;
            dayVersion = version;
        }
    }

    private void encode(MarketView market, int slot, JsonWriter out) {
        out.clear().number(market.instruments().instrument(slot).id());
        out.number(market.value(slot, RowColumn.TIME)).number(market.value(slot, RowColumn.LAST));
        BigDecimal volume = market.decimal(slot, RowColumn.VOLUME);
        out.number(
                volume == null ? null : volume.movePointRight(market.scale(slot).size()));
        endOfTick = out.length();
        endOfSignal = out.string(signal).length();
        endOfDay = out.number(high).number(low).number(base).length();
        if (json.length < endOfDay) {
            json = new byte[endOfDay];
        }
        System.arraycopy(out.bytes(), 0, json, 0, endOfDay);
    }
}
