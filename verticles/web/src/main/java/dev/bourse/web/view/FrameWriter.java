package dev.bourse.web.view;

import dev.bourse.shared.instrument.Decimals;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.message.Scale;
import dev.bourse.shared.message.Signal;
import dev.bourse.shared.message.SignalPrice;
import dev.bourse.shared.message.StateField;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.RowColumn;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.market.SortedRows;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the frames of {@code docs/protocol/browser.md} into a buffer that is reused. Writing a frame updates the
 * versions that the client has received. Used by one thread.
 */
final class FrameWriter {
    /** Maximum number of signals in a frame. */
    static final int MAX_SIGNALS = 50;
    /** Maximum number of signals of instruments other than the chart's. */
    static final int MAX_OTHER_SIGNALS = 12;

    private final MarketView market;
    private final SignalLog signals;
    private final JsonWriter out = new JsonWriter();
    private int[] marks = new int[0];
    private int mark;
    private long ingestedNanos;

    FrameWriter(MarketView market, SignalLog signals) {
        this.market = market;
        this.signals = signals;
    }

    /**
     * The time at which the oldest tick in the changed rows of the last frame entered the system, 0 without changed
     * rows. Rows that enter the window do not count, because their ticks may be hours old.
     */
    long ingestedNanos() {
        return ingestedNanos;
    }

    /** Writes the next frame of a client with a view. The text is valid until the next call. */
    CharSequence write(BrowserClient client, long nowMillis, boolean live) {
        PageView view = Objects.requireNonNull(client.view());
        SortedRows sortedRows = Objects.requireNonNull(client.sortedRows());
        ingestedNanos = 0;
        long skipped = client.throttle().skipped();
        out.clear();
        out.begin('{').field("type").string("frame");
        out.field("sequence").number(client.throttle().send(nowMillis));
        out.field("time").number(nowMillis);
        out.field("skipped").number(skipped);
        out.field("live").bool(live);
        if (client.total != sortedRows.count()) {
            client.total = sortedRows.count();
            out.field("total").number(client.total);
        }
        window(client, view, sortedRows);
        client.rowsVersion = market.version();
        chart(client);
        if (view.signals()) {
            signals(client);
        }
        return out.end('}').text();
    }

    private void window(BrowserClient client, PageView view, SortedRows sortedRows) {
        int mark = nextMark();
        boolean instrumentsChanged = client.instrumentsVersion != market.instrumentsVersion();
        if (!instrumentsChanged) {
            for (int slot : client.window) {
                marks[slot] = mark;
            }
        }
        if (client.windowStale || instrumentsChanged || client.sortedRowsVersion != sortedRows.version()) {
            int from = Math.min(view.offset(), sortedRows.count());
            int[] window = new int[Math.min(view.limit(), sortedRows.count() - from)];
            boolean same = !instrumentsChanged && window.length == client.window.length && from == client.windowOffset;
            for (int i = 0; i < window.length; i++) {
                window[i] = sortedRows.slot(from + i);
                same &= same && window[i] == client.window[i];
            }
            if (!same) {
                writeWindow(from, window);
                client.window = window;
                client.windowOffset = from;
            }
            client.windowStale = false;
            client.instrumentsVersion = market.instrumentsVersion();
            client.sortedRowsVersion = sortedRows.version();
        }
        rows(client, mark);
    }

    private void writeWindow(int offset, int[] window) {
        out.field("window").begin('{').field("offset").number(offset);
        out.field("instruments").begin('[');
        for (int slot : window) {
            Instrument instrument = market.instruments().instrument(slot);
            out.begin('[').number(instrument.id()).string(instrument.symbol());
            Scale scale = market.scale(slot);
            out.number(scale.price()).number(scale.size()).end(']');
        }
        out.end(']').end('}');
    }

    /**
     * Writes the rows that changed, and the rows that were not in the previous window. The mark identifies the latter.
     */
    private void rows(BrowserClient client, int mark) {
        boolean any = false;
        for (int slot : client.window) {
            boolean entered = marks[slot] != mark;
            if (market.hasTick(slot) && (entered || market.version(slot) > client.rowsVersion)) {
                if (!any) {
                    out.field("rows").begin('[');
                    any = true;
                }
                row(slot, !entered);
            }
        }
        if (any) {
            out.end(']');
        }
    }

    private void row(int slot, boolean changed) {
        out.begin('[').number(market.instruments().instrument(slot).id());
        value(slot, RowColumn.TIME).value(slot, RowColumn.LAST).value(slot, RowColumn.OPEN);
        value(slot, RowColumn.HIGH).value(slot, RowColumn.LOW);
        Scale scale = market.scale(slot);
        BigDecimal volume = market.decimal(slot, RowColumn.VOLUME);
        out.number(volume == null ? null : volume.movePointRight(scale.size()));
        long vwap = market.value(slot, RowColumn.VWAP);
        out.number(vwap == StateField.ABSENT ? vwap : coarse(vwap, scale.fine() - scale.price()));
        value(slot, RowColumn.TRADES);
        out.string(market.signalClass(slot)).end(']');
        long ingested = market.ingestedNanos(slot);
        if (changed && ingested > 0) {
            ingestedNanos = ingestedNanos == 0 ? ingested : Math.min(ingestedNanos, ingested);
        }
    }

    private FrameWriter value(int slot, RowColumn column) {
        out.number(market.value(slot, column));
        return this;
    }

    /** Converts a value with additional decimals to the price's scale, rounded half to even. */
    static long coarse(long fine, int digits) {
        long unit = Decimals.power(digits);
        long whole = Math.floorDiv(fine, unit);
        long twice = 2 * Math.floorMod(fine, unit);
        return twice > unit || (twice == unit && (whole & 1) == 1) ? whole + 1 : whole;
    }

    private void chart(BrowserClient client) {
        Chart chart = client.chart();
        if (chart == null || chart.version() == client.chartVersion) {
            return;
        }
        ChartPart.write(out, chart, client.chartVersion);
        client.chartVersion = chart.version();
    }

    /**
     * Writes the signals of the chart's instrument, which become markers, and the newest signals of other instruments.
     */
    private void signals(BrowserClient client) {
        long next = signals.next();
        if (client.signalNumber == next) {
            return;
        }
        long oldest = Math.max(client.signalNumber, signals.oldest());
        long othersFrom = next - (client.signalsBegin ? MAX_SIGNALS : MAX_OTHER_SIGNALS);
        Chart chart = client.chart();
        int charted = chart == null ? -1 : chart.instrument().id();
        long from = Math.max(oldest, othersFrom);
        int count = (int) (next - from);
        for (; from > oldest && count < MAX_SIGNALS; from--) {
            count += signals.get(from - 1).instrument() == charted ? 1 : 0;
        }
        out.field("signals").begin('[');
        for (long number = from; number < next; number++) {
            Signal signal = signals.get(number);
            if (number >= othersFrom || signal.instrument() == charted) {
                signal(signal);
            }
        }
        out.end(']');
        long skipped = next - client.signalNumber - count;
        if (skipped > 0) {
            out.field("signalsSkipped").number(skipped);
        }
        client.signalNumber = next;
        client.signalsBegin = false;
    }

    private void signal(Signal signal) {
        Signal.@Nullable Input price = SignalPrice.of(signal);
        out.begin('{').field("sequence").number(signal.cause().sequence());
        out.field("time").number(signal.cause().time());
        out.field("symbol").string(signal.symbol());
        out.field("engine").string(signal.source().engine());
        out.field("version").string(signal.source().version());
        out.field("class").string(signal.signalClass());
        out.field("strength").number(signal.strength());
        if (price != null) {
            out.field("price").number(price.value());
            out.field("priceDecimals").number(price.decimals());
        }
        out.end('}');
    }

    private int nextMark() {
        if (marks.length < market.instruments().size()) {
            marks = new int[market.instruments().size()];
            mark = 0;
        }
        if (mark == Integer.MAX_VALUE) {
            Arrays.fill(marks, 0);
            mark = 0;
        }
        return ++mark;
    }
}
