package dev.bourse.data.venue;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.data.venue.StockEvent.MinuteBar;
import dev.bourse.data.venue.StockEvent.Sale;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of one stock into ticks, and counts each trade once. The ids of trades show no gap, so after each
 * new subscription it asks the history for all that has happened since its last trade, while the stream waits. The
 * older minutes of a long gap come as bars, and no minute comes both ways. Times are in nanoseconds. Used by one
 * thread.
 */
public final class StockSequence {
    /** The trades that are remembered, to recognise a repetition and to amend them. */
    static final int MAX_RECENT = 5_000;
    /** The newest minutes of a gap come as trades, also because their bars can still change. */
    static final int MINUTES_OF_TRADES = 15;
    /** Further events of the stream are dropped, and their trades are requested from the history. */
    static final int MAX_WAITING = 20_000;

    private static final long MILLI = 1_000_000;
    private static final long MINUTE = 60_000 * MILLI;
    /** Exchanges report with different delays, so the stream is not quite in the order of time. */
    private static final long OVERLAP = 5_000 * MILLI;

    private static final TradingCalendar HOURS = TradingCalendar.of(TradingCalendar.US_EQUITIES);

    private final AlpacaProtocol protocol;
    private final String symbol;
    private final RecordCounters counters;
    private final VenueTicks ticks;
    private final Deque<StockEvent> waiting = new ArrayDeque<>();
    private final Deque<Due> due = new ArrayDeque<>();
    private final SequencedMap<SaleKey, Sale> recent = new LinkedHashMap<>();
    private Place passed;
    private Place translated;
    /** All trades up to here were translated, although they are not among the recent ones. */
    private Place floor;

    private boolean live;
    /** The next request for a gap. Null while there is no subscription, and once the gap is filled. */
    private Venue.@Nullable Request<IntSupplier> request;
    /** The waiting events that arrived before the gap was filled. */
    private int overlapping;

    private long requests;
    private int failures;

    /** A time, and the number of trades at exactly that time which are included. */
    public record Place(long time, long trades) {}

    /** Ids come again on the next day. Also, all facilities for trades off the exchanges have the same letter. */
    private record SaleKey(String id, long time) {}

    /** @param tick null if only the place moves */
    private record Due(@Nullable LiveTick tick, Place after) {}

    /**
     * Continues after a place. The time 0 stands for the beginning of today.
     *
     * @param latest the latest time that a tick may have now, in milliseconds since 1970
     */
    public StockSequence(
            AlpacaProtocol protocol, Instrument instrument, Place after, RecordCounters counters, LongSupplier latest) {
        this.protocol = protocol;
        this.counters = counters;
        symbol = instrument.symbol();
        ticks = new VenueTicks(instrument, counters, latest);
        passed = after;
        translated = after;
        floor = after;
    }

    /** The last trade or bar that was passed on. */
    public Place place() {
        return passed;
    }

    /** The stream has all events from now on, and the history has those before. */
    public void subscribed() {
        live = false;
        failures = 0;
        long edge = translated.trades == 0 ? translated.time : (translated.time / MINUTE + 1) * MINUTE;
        ask(protocol.bars(symbol, edge), bars -> {
            List<MinuteBar> old = bars.subList(0, Math.max(0, bars.size() - MINUTES_OF_TRADES));
            Runnable rest = () -> {
                old.stream().filter(bar -> bar.start() >= translated.time).forEach(this::bar);
                subscribed();
            };
            if (old.isEmpty()) {
                askForSales(0, this::goLive);
            } else if (translated.trades == 0) {
                rest.run();
            } else {
                askForSales(edge, rest);
            }
            return 0;
        });
    }

    /** The stream has ended. */
    public void disconnected() {
        live = false;
        request = null;
    }

    /** Adds an event of the stream. */
    public void add(StockEvent event) {
        if (waiting.size() == MAX_WAITING) {
            // The history is only asked for the newest trades, so it would not tell the amendments of older ones.
            List<StockEvent> revisions = waiting.stream()
                    .filter(StockEvent.Revision.class::isInstance)
                    .limit(MAX_RECENT)
                    .toList();
            waiting.clear();
            waiting.addAll(revisions);
            subscribed();
        }
        waiting.add(event);
    }

    /**
     * The request that is needed now. Its result applies the answer, and returns the number of trades that were
     * missing. An answer that is no longer needed has no effect.
     */
    public Optional<Venue.Request<IntSupplier>> request() {
        return Optional.ofNullable(due.isEmpty() ? request : null);
    }

    /** The history has not answered. Returns true if the gap is skipped now, so that the stream goes on. */
    public boolean requestFailed() {
        boolean skips = request != null && ++failures >= TradeSequence.ATTEMPTS;
        if (skips) {
            goLive();
        }
        return skips;
    }

    /**
     * Passes on the ticks that are due.
     *
     * @param target returns false if it has no room. The next call offers the tick again
     */
    public void drain(Predicate<LiveTick> target) {
        while (!due.isEmpty() || (live && !waiting.isEmpty())) {
            if (due.isEmpty()) {
                translate(waiting.remove());
                continue;
            }
            LiveTick tick = due.element().tick;
            if (tick != null) {
                if (!target.test(tick)) {
                    return;
                }
                ticks.count(RecordVerdict.ACCEPTED, "");
                counters.ticks(tick.count());
            }
            passed = due.remove().after;
        }
    }

    private <T> void ask(Venue.Request<T> next, ToIntFunction<T> apply) {
        long number = ++requests;
        request = new Venue.Request<>(next.path(), json -> {
            T answer = next.reader().apply(json);
            return () -> request != null && number == requests ? apply.applyAsInt(answer) : 0;
        });
    }

    private void askForSales(long until, Runnable then) {
        askForSales(Math.max(floor.time, translated.time - OVERLAP), until, "", floor.trades, then);
    }

    /** @param known the trades at the floor's time that are still to come, although they were passed on */
    private void askForSales(long from, long until, String page, long known, Runnable then) {
        ask(protocol.sales(symbol, from, until, page), answer -> {
            failures = 0;
            long left = known;
            int missing = 0;
            for (Sale sale : answer.sales()) {
                Sale seen = recent.get(keyOf(sale));
                if (sale.time() == floor.time && left-- > 0) {
                    recent.putIfAbsent(keyOf(sale), sale);
                } else if (seen != null) {
                    replace(seen, sale);
                } else if (sale.time() >= floor.time) {
                    sale(sale);
                    missing++;
                }
            }
            if (answer.next().isEmpty()) {
                then.run();
            } else {
                askForSales(from, until, answer.next(), left, then);
            }
            return missing;
        });
    }

    private void goLive() {
        request = null;
        live = true;
        overlapping = waiting.size();
    }

    private void translate(StockEvent event) {
        boolean overlaps = overlapping > 0;
        overlapping -= overlaps ? 1 : 0;
        switch (event) {
            case Sale sale
            when recent.containsKey(keyOf(sale)) || (overlaps && sale.time() < floor.time) ->
                ticks.count(RecordVerdict.REPEATED, "");
            case Sale sale -> sale(sale);
            case StockEvent.Revision revision -> revise(revision);
            case StockEvent.BestLevels best -> queue(ticks.quote(best.time() / MILLI, best.bid(), best.ask()));
        }
    }

    private void sale(Sale sale) {
        LiveTick tick = tick(sale, TickFlags.TRADE);
        // A rejected trade can be from the future, and the history must not be asked from there on.
        if (sale.time() >= translated.time && (tick != null || !stands(sale))) {
            translated = new Place(sale.time(), sale.time() == translated.time ? translated.trades + 1 : 1);
        }
        queue(tick);
        if (tick != null || !stands(sale)) {
            remember(sale);
        }
    }

    /** A cancellation needs the time and the conditions of its trade, which only the trade itself has told. */
    private void revise(StockEvent.Revision revision) {
        recent.sequencedValues().reversed().stream()
                .filter(old -> old.id().equals(revision.id()) && old.terms().equals(revision.before()))
                .findFirst()
                .ifPresent(old ->
                        replace(old, new Sale(revision.newId(), old.time(), revision.after(), revision.flags())));
    }

    private void replace(Sale old, Sale revised) {
        if (!stands(old)) {
            return;
        }
        if (!revised.terms().equals(old.terms()) || revised.flags() != old.flags()) {
            queue(tick(old, TickFlags.CANCEL));
            queue(tick(revised, TickFlags.CORRECTION));
        }
        remember(new Sale(old.id(), old.time(), StockEvent.NOTHING, old.flags()));
        remember(revised);
    }

    private void remember(Sale sale) {
        recent.put(keyOf(sale), sale);
        while (recent.size() > MAX_RECENT) {
            long forgotten = recent.pollFirstEntry().getValue().time();
            floor = forgotten < floor.time ? floor : new Place(forgotten + 1, 0);
        }
    }

    /** The ticks of a file's bar. Outside the session it has only volume, like the trades of that time. */
    private void bar(MinuteBar bar) {
        long last = (bar.start() + MINUTE) / MILLI - 1;
        // The closing auction is in the minute after the session.
        boolean inSession = Stream.of(bar.start(), bar.start() - MINUTE)
                .map(time -> HOURS.at(Instant.EPOCH.plusNanos(time)).phase())
                .anyMatch(phase -> phase == DayPhase.CONTINUOUS || phase == DayPhase.CLOSING_AUCTION);
        int auction =
                HOURS.at(Instant.EPOCH.plusNanos(bar.start())).phase() == DayPhase.CLOSED ? TickFlags.REGULAR_HOURS : 0;
        BigDecimal close = bar.closeAndVolume().price();
        RecordVerdict verdict = RecordVerdict.ofBar(bar.open(), bar.high(), bar.low(), close);
        boolean valid = verdict == RecordVerdict.ACCEPTED;
        if (!valid) {
            ticks.count(verdict, symbol + " " + bar);
        }
        translated = new Place(bar.start() + MINUTE, 0);
        floor = translated;
        if (valid && inSession) {
            Bar.Prices prices = new Bar.Prices(bar.open(), bar.high(), bar.low(), close);
            queue(ticks.bar(
                    BarRecord.of(
                            BarRecord.Kind.INTRADAY,
                            bar.start() / MILLI,
                            last + 1,
                            prices,
                            bar.closeAndVolume().size(),
                            auction),
                    new RegularHours(HOURS)));
        } else if (valid) {
            queue(ticks.tick(
                    last, bar.closeAndVolume(), TickFlags.NO_COUNT | TickFlags.VOLUME_ONLY | TickFlags.FORM_T));
        }
    }

    private @Nullable LiveTick tick(Sale sale, int kind) {
        return stands(sale) ? ticks.tick(sale.time() / MILLI, sale.terms(), kind | sale.flags()) : null;
    }

    private void queue(@Nullable LiveTick tick) {
        due.add(new Due(tick, translated));
    }

    private static SaleKey keyOf(Sale sale) {
        return new SaleKey(sale.id(), sale.time());
    }

    private static boolean stands(Sale sale) {
        return sale.terms().size().signum() != 0;
    }
}
