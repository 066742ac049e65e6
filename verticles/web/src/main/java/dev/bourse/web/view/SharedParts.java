package dev.bourse.web.view;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Scale;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalPrice;
import dev.bourse.market.message.SignalReason;
import dev.bourse.market.message.StateField;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.market.MarketSummary;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.RowColumn;
import dev.bourse.web.market.SignalLog;
import java.math.BigDecimal;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The parts of frames that are equal for all clients, as JSON. A part is encoded when the first client needs it, and
 * copied for the others. The arrays must not be modified. Used by one thread.
 */
final class SharedParts {
    private static final long SUMMARY_MILLIS = 1_000;

    private final MarketView market;
    private final SignalLog log;
    private final JsonWriter out = new JsonWriter();
    private final byte[][] signals = new byte[2 * SignalLog.CAPACITY][];
    private final long[] signalNumbers = new long[2 * SignalLog.CAPACITY];
    private final Map<Chart, ChartChange> chartChanges = new WeakHashMap<>();
    private long instrumentsVersion = -1;
    private byte[][] instruments = {};
    private byte[][] rows = {};
    private long[] rowVersions = {};
    private byte @Nullable [] summary;
    private long summaryVersion;
    private long summaryMillis;
    private long tradesBefore;
    private long tradesPerSecond;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record ChartChange(long from, long to, byte[] json) {}

    SharedParts(MarketView market, SignalLog log) {
        this.market = market;
        this.log = log;
    }

    /** Drops outdated parts. Call it after the market has changed. */
    void refresh(long nowMillis) {
        if (instrumentsVersion != market.instrumentsVersion()) {
            instrumentsVersion = market.instrumentsVersion();
            int size = market.instruments().size();
            instruments = new byte[size][];
            rows = new byte[size][];
            rowVersions = new long[size];
        }
        long elapsed = Math.abs(nowMillis - summaryMillis);
        if (elapsed >= SUMMARY_MILLIS) {
            tradesPerSecond = ((market.trades() - tradesBefore) * 1_000 + elapsed / 2) / elapsed;
            tradesBefore = market.trades();
            summaryMillis = nowMillis;
            summaryVersion++;
            summary = null;
        }
    }

    byte[] instrument(int slot) {
        if (instruments[slot] == null) {
            Instrument instrument = market.instruments().instrument(slot);
            Scale scale = market.scale(slot);
            out.clear().begin('[').number(instrument.id()).string(instrument.symbol());
            instruments[slot] =
                    out.number(scale.price()).number(scale.size()).end(']').copy();
        }
        return instruments[slot];
    }

    /** The row of an instrument that has had a tick. */
    byte[] row(int slot) {
        if (rowVersions[slot] != market.version(slot)) {
            rowVersions[slot] = market.version(slot);
            rows[slot] = encodeRow(slot);
        }
        return rows[slot];
    }

    /** A signal of one of the log's two rings. */
    byte[] signal(boolean neutral, long number) {
        int index = (int) (number % SignalLog.CAPACITY) + (neutral ? SignalLog.CAPACITY : 0);
        if (signals[index] == null || signalNumbers[index] != number) {
            signalNumbers[index] = number;
            signals[index] = encode(log.ring(neutral).get(number));
        }
        return signals[index];
    }

    /** The fields of a chart for a client that has seen a version. Most clients have seen the same one. */
    byte[] chart(Chart chart, long seen) {
        ChartChange change = chartChanges.get(chart);
        if (change == null || change.from() != seen || change.to() != chart.version()) {
            ChartPart.write(out.clear(), chart, seen);
            change = new ChartChange(seen, chart.version(), out.copy());
            chartChanges.put(chart, change);
        }
        return change.json();
    }

    long summaryVersion() {
        return summaryVersion;
    }

    byte[] summary() {
        if (summary == null) {
            summary = encode(MarketSummary.of(market));
        }
        return summary;
    }

    /** Converts a value with additional decimals to the price's scale, rounded half to even. */
    static long coarse(long fine, int digits) {
        long unit = Decimals.power(digits);
        long whole = Math.floorDiv(fine, unit);
        long twice = 2 * Math.floorMod(fine, unit);
        return twice > unit || (twice == unit && (whole & 1) == 1) ? whole + 1 : whole;
    }

    private byte[] encodeRow(int slot) {
        out.clear().begin('[').number(market.instruments().instrument(slot).id());
        out.number(market.value(slot, RowColumn.TIME)).number(market.value(slot, RowColumn.LAST));
        out.number(market.value(slot, RowColumn.OPEN));
        out.number(market.value(slot, RowColumn.HIGH)).number(market.value(slot, RowColumn.LOW));
        Scale scale = market.scale(slot);
        BigDecimal volume = market.decimal(slot, RowColumn.VOLUME);
        out.number(volume == null ? null : volume.movePointRight(scale.size()));
        long vwap = market.value(slot, RowColumn.VWAP);
        out.number(vwap == StateField.ABSENT ? vwap : coarse(vwap, scale.fine() - scale.price()));
        out.number(market.value(slot, RowColumn.TRADES));
        out.string(market.signalClass(slot));
        long previousClose = market.value(slot, RowColumn.PREVIOUS_CLOSE);
        if (previousClose != StateField.ABSENT) {
            out.number(previousClose);
        }
        return out.end(']').copy();
    }

    private byte[] encode(Signal signal) {
        Signal.@Nullable Input price = SignalPrice.of(signal);
        out.clear().begin('{').field("sequence").number(signal.cause().sequence());
        out.field("time").number(signal.cause().time());
        out.field("symbol").string(signal.symbol());
        out.field("engine").string(signal.source().engine());
        out.field("version").string(signal.source().version());
        out.field("class").string(signal.signalClass());
        out.field("strength").number(signal.strength());
        out.field("reason").string(SignalReason.of(signal));
        if (signal.neutral()) {
            out.field("neutral").bool(true);
        }
        if (price != null) {
            out.field("price").number(price.value());
            out.field("priceDecimals").number(price.decimals());
        }
        return out.end('}').copy();
    }

    private byte[] encode(MarketSummary whole) {
        out.clear().begin('{').field("tradesPerSecond").number(tradesPerSecond);
        out.field("instruments").number(whole.instruments());
        out.field("advancing").number(whole.advancing());
        out.field("declining").number(whole.declining());
        whole.index().ifPresent(index -> {
            out.field("index").begin('{').field("level").number(index.level());
            out.field("change").number(index.change()).end('}');
        });
        whole.best().ifPresent(best -> mover("best", best));
        whole.worst().ifPresent(worst -> mover("worst", worst));
        return out.end('}').copy();
    }

    private void mover(String field, MarketSummary.Mover mover) {
        out.field(field).begin('{').field("symbol").string(mover.symbol());
        out.field("change").number(mover.change()).end('}');
    }
}
