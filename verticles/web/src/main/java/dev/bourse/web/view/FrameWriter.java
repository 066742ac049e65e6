package dev.bourse.web.view;

import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.market.SignalRing;
import dev.bourse.web.view.BrowserClient.ShownChart;

/**
 * Writes the frames of {@code docs/reference/protocol/browser.md} into a buffer that is reused. Writing a frame updates
 * the versions that the client has received. Used by one thread.
 */
final class FrameWriter {
    /** Maximum number of signals in a frame for the client's list, and again for its charts. */
    static final int MAX_SIGNALS = 50;

    /** Once a frame has reached this size, further charts wait for the next frame. */
    private static final int FULL_BYTES = 64 * 1024;

    private final MarketView market;
    private final SignalLog log;
    private final FramePartCache parts;
    private final JsonWriter out = new JsonWriter();
    private final SlotSet rows = new SlotSet();
    /** The rows that are new in one of the client's windows, and so need all their values. */
    private final SlotSet entering = new SlotSet();

    private final SlotSet known = new SlotSet();
    private boolean listOpen;
    private long ingestedNanos;
    private long timeOfDayMillis;

    FrameWriter(MarketView market, SignalLog log) {
        this.market = market;
        this.log = log;
        this.parts = new FramePartCache(market, log);
    }

    /** Prepares for frames after the market has changed. */
    void refresh(long nowMillis, long timeOfDay) {
        timeOfDayMillis = timeOfDay;
        parts.refresh(nowMillis);
        rows.reserve(market.instruments().size());
        entering.reserve(market.instruments().size());
        known.reserve(market.instruments().size());
    }

    boolean hasNewData(BrowserClient client, PageView view) {
        for (ShownScan shown : client.scans) {
            if (shown.sentVersion != shown.version()) {
                return true;
            }
        }
        for (ShownWindow window : client.windows) {
            if (window.hasNewData(market, client.rowsVersion)) {
                return true;
            }
        }
        for (ShownChart shown : client.charts) {
            if (shown.sentVersion != shown.version()) {
                return true;
            }
        }
        return (view.signals() && client.signalNumber < log.ring(view.neutral()).next())
                || (view.strongest() && client.rankingVersion != log.ranking().version())
                || (view.summary() && client.summaryVersion != parts.summaryVersion());
    }

    /** Sends the next frame of a client. */
    void send(BrowserClient client, PageView view, long nowMillis, boolean live) {
        long skipped = client.throttle.skipped();
        out.clear().begin('{').field("type").string("frame");
        out.field("sequence").number(client.throttle.send(nowMillis));
        out.field("time").number(timeOfDayMillis);
        out.field("skipped").number(skipped);
        out.field("live").bool(live);
        windows(client);
        scans(client);
        charts(client);
        if (view.signals()) {
            signals(client, view.neutral());
        }
        if (view.strongest() && client.rankingVersion != log.ranking().version()) {
            client.rankingVersion = log.ranking().version();
            out.field("strongest").encoded(parts.strongest(client.formulas.get()));
        }
        if (view.summary() && client.summaryVersion != parts.summaryVersion()) {
            client.summaryVersion = parts.summaryVersion();
            out.field("summary").encoded(parts.summary());
        }
        out.end('}');
        client.sink.frame(out.bytes(), out.length(), ingestedNanos);
    }

    /** Writes the windows that moved. Each row that changed or entered a window is written once. */
    private void windows(BrowserClient client) {
        rows.clear();
        entering.clear();
        ingestedNanos = 0;
        for (ShownWindow window : client.windows) {
            int[] before = window.slots;
            boolean moved = window.move(market.instruments());
            if (moved) {
                window(window);
                known.clear();
                for (int slot : before) {
                    known.add(slot);
                }
            }
            selectRows(window.slots, moved, client.rowsVersion);
        }
        endList();
        for (int i = 0; i < rows.size; i++) {
            int slot = rows.slots[i];
            parts.row(slot).write(item("rows"), entering.contains(slot) ? 0 : client.rowsVersion);
        }
        endList();
        client.rowsVersion = market.version();
    }

    private void window(ShownWindow window) {
        item("windows").begin('{').field("id").number(window.view.id());
        out.field("total").number(window.total).field("offset").number(window.offset);
        out.field("instruments").begin('[');
        for (int slot : window.slots) {
            out.encoded(parts.instrument(slot));
        }
        out.end(']').end('}');
    }

    /** Rows that enter a window do not count for the latency, because their ticks may be hours old. */
    private void selectRows(int[] slots, boolean moved, long rowsVersion) {
        for (int slot : slots) {
            boolean entered = moved && !known.contains(slot);
            if ((entered || market.version(slot) > rowsVersion) && market.hasTick(slot)) {
                rows.add(slot);
                if (entered) {
                    entering.add(slot);
                }
                long ingested = entered ? 0 : market.ingestedNanos(slot);
                if (ingested > 0 && (ingestedNanos == 0 || ingested < ingestedNanos)) {
                    ingestedNanos = ingested;
                }
            }
        }
    }

    private void scans(BrowserClient client) {
        for (ShownScan shown : client.scans) {
            if (shown.sentVersion != shown.version() && (!listOpen || out.length() < FULL_BYTES)) {
                item("scans").begin('{').field("id").number(shown.view.id());
                if (shown.scan == null) {
                    out.field("error").string(shown.refusal);
                } else {
                    out.encoded(parts.scan(shown.scan));
                }
                out.end('}');
                shown.sentVersion = shown.version();
            }
        }
        endList();
    }

    private void charts(BrowserClient client) {
        for (ShownChart shown : client.charts) {
            if (shown.sentVersion != shown.version() && (!listOpen || out.length() < FULL_BYTES)) {
                item("charts").begin('{').field("id").number(shown.view.id());
                if (shown.chart == null) {
                    out.field("error").string(error(shown.view));
                } else {
                    out.encoded(parts.chart(shown.chart, shown.sentVersion));
                }
                out.end('}');
                shown.sentVersion = shown.version();
            }
        }
        endList();
    }

    private static String error(PageView.ChartView chart) {
        return switch (chart) {
            case PageView.InvalidChart invalid -> invalid.reason();
            case PageView.Bars bars -> "symbol must be the symbol of an instrument, but is '" + bars.symbol() + "'";
        };
    }

    /** Writes the signals of instruments with a chart, which become markers, and the newest signals of others. */
    private void signals(BrowserClient client, boolean neutral) {
        SignalRing signals = log.ring(neutral);
        long next = signals.next();
        if (client.signalNumber == next) {
            return;
        }
        long oldest = Math.max(client.signalNumber, signals.oldest());
        long newest = Math.max(oldest, next - client.signalAllowance);
        int count = 0;
        out.field("signals").begin('[');
        long charted = client.findCharted(signals, oldest, newest);
        for (; charted < newest && count < MAX_SIGNALS; count++) {
            out.encoded(parts.signal(neutral, charted, client.formulas.get()));
            charted = client.findCharted(signals, charted + 1, newest);
        }
        for (long number = newest; number < next; number++) {
            out.encoded(parts.signal(neutral, number, client.formulas.get()));
        }
        out.end(']');
        long skipped = newest - client.signalNumber - count;
        if (skipped > 0) {
            out.field("signalsSkipped").number(skipped);
        }
        client.signalNumber = next;
        client.signalAllowance -= (int) (next - newest);
    }

    /** Opens the list when its first item is written, so that frames have no empty lists. */
    private JsonWriter item(String list) {
        if (!listOpen) {
            listOpen = true;
            out.field(list).begin('[');
        }
        return out;
    }

    private void endList() {
        if (listOpen) {
            listOpen = false;
            out.end(']');
        }
    }

    /** Slots in the order in which they were added. Clearing takes constant time. */
    private static final class SlotSet {
        private int[] slots = {};
        private int[] places = {};
        private int size;

        void reserve(int instruments) {
            if (slots.length < instruments) {
                slots = new int[instruments];
                places = new int[instruments];
            }
        }

        void clear() {
            size = 0;
        }

        boolean contains(int slot) {
            return places[slot] < size && slots[places[slot]] == slot;
        }

        void add(int slot) {
            if (!contains(slot)) {
                places[slot] = size;
                slots[size++] = slot;
            }
        }
    }
}
