package dev.bourse.web.view;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalPrice;
import dev.bourse.market.message.SignalReason;
import dev.bourse.market.message.StateField;
import dev.bourse.platform.access.FormulaVisibility;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.market.MarketSummary;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.market.SignalRanking;
import dev.bourse.web.scan.Scan;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The parts of frames that are equal for all clients, as JSON. A part is encoded when the first client needs it, and
 * copied for the others. The arrays must not be modified. Used by one thread.
 */
final class FramePartCache {
    private static final long SUMMARY_MILLIS = 1_000;

    private final MarketView market;
    private final SignalLog log;
    private final JsonWriter out = new JsonWriter();
    private final byte[][] signals = new byte[4 * SignalLog.CAPACITY][];
    private final long[] signalNumbers = new long[4 * SignalLog.CAPACITY];
    private final Map<Chart, ChartChange> chartChanges = new WeakHashMap<>();
    private final Map<Scan, EncodedScan> scans = new WeakHashMap<>();
    private long instrumentsVersion = -1;
    private byte[][] instruments = {};
    private EncodedRow[] rows = {};
    private byte @Nullable [] summary;
    private long summaryVersion;
    private long summaryMillis;
    private final Map<FormulaVisibility, byte[]> strongest = new HashMap<>();
    private long rankingVersion = -1;
    private long tradesBefore;
    private long tradesPerSecond;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record ChartChange(long from, long to, byte[] json) {}

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record EncodedScan(long version, byte[] json) {}

    FramePartCache(MarketView market, SignalLog log) {
        this.market = market;
        this.log = log;
    }

    /** Drops the parts that changes of the market have outdated. */
    void refresh(long nowMillis) {
        if (instrumentsVersion != market.instrumentsVersion()) {
            instrumentsVersion = market.instrumentsVersion();
            int size = market.instruments().size();
            instruments = new byte[size][];
            rows = new EncodedRow[size];
        }
        log.ranking().refresh(nowMillis, market);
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
    EncodedRow row(int slot) {
        if (rows[slot] == null) {
            rows[slot] = new EncodedRow();
        }
        rows[slot].refresh(market, slot, out);
        return rows[slot];
    }

    /** A signal of one of the log's two rings, with or without its reason. */
    byte[] signal(boolean neutral, long number, FormulaVisibility formulas) {
        Signal signal = log.ring(neutral).get(number);
        int variant = (neutral ? 1 : 0) + (formulas.hides(signal.source()) ? 2 : 0);
        int index = (int) (number % SignalLog.CAPACITY) + variant * SignalLog.CAPACITY;
        if (signals[index] == null || signalNumbers[index] != number) {
            signalNumbers[index] = number;
            out.clear();
            signals[index] = write(signal, formulas).copy();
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

    /** The fields of a scan that has a result. */
    byte[] scan(Scan scan) {
        EncodedScan encoded = scans.get(scan);
        if (encoded == null || encoded.version() != scan.version()) {
            ShownScan.write(out.clear(), Objects.requireNonNull(scan.result()));
            encoded = new EncodedScan(scan.version(), out.copy());
            scans.put(scan, encoded);
        }
        return encoded.json();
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

    byte[] strongest(FormulaVisibility formulas) {
        if (rankingVersion != log.ranking().version()) {
            rankingVersion = log.ranking().version();
            strongest.clear();
        }
        return strongest.computeIfAbsent(formulas, absent -> {
            out.clear().begin('[');
            for (SignalRanking.Row row : log.ranking().rows()) {
                out.begin('[');
                write(row.signal(), formulas).number(row.change()).begin('[');
                row.engines().forEach(out::string);
                out.end(']').string(row.headline().orElse(null)).end(']');
            }
            return out.end(']').copy();
        });
    }

    private JsonWriter write(Signal signal, FormulaVisibility formulas) {
        out.begin('[').number(signal.cause().sequence());
        out.number(signal.cause().time()).string(signal.symbol());
        out.string(signal.source().engine()).string(signal.source().version());
        out.string(signal.signalClass())
                .string(formulas.hides(signal.source()) ? FormulaVisibility.HIDDEN : SignalReason.of(signal));
        Signal.@Nullable Input price = SignalPrice.of(signal);
        out.number(price == null ? StateField.ABSENT : price.value()).number(price == null ? 0 : price.decimals());
        if (signal.neutral()) {
            out.bool(true);
        }
        return out.end(']');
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
        out.field("session")
                .string(market.cadence()
                        .session()
                        .name()
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '-'));
        market.cadence().lastTick().ifPresent(time -> out.field("lastTick").number(time));
        out.field("dayStart").number(market.cadence().dayStart());
        out.field("barMinutes").number(market.cadence().barMinutes());
        out.field("companiesHash").number(market.companiesHash());
        return out.end('}').copy();
    }

    private void mover(String field, MarketSummary.Mover mover) {
        out.field(field).begin('{').field("symbol").string(mover.symbol());
        out.field("change").number(mover.change()).end('}');
    }
}
