package dev.bourse.data.resume;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.partition.Partitions;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers enough about the records of one partition to recognise a resent bar, and to tell a vendor before the
 * acknowledgement that the state group would drop a record. The next owner restores it from the log's mark and the
 * ticks after the mark. Used by one thread.
 */
public final class RecentRecords {
    /** Fingerprints of each kind in the memory of all partitions: 20 MB, or about 500 for each of 5,000 instruments. */
    private static final int IN_MEMORY = 2_560_000;

    /** Fingerprints of each kind in the marks of all partitions. Marks are rewritten often, so they hold fewer. */
    private static final int IN_MARKS = 256_000;

    private static final int MIN_PER_INSTRUMENT = 8;
    private static final int MAX_PER_INSTRUMENT = 8_192;

    private final Partitions partitions;
    private final Map<Integer, Series> byInstrument = new HashMap<>();

    /** The slots of instruments that had ticks before this owner. */
    private final BitSet inherited = new BitSet();

    /** Starts without records. */
    public RecentRecords(Partitions partitions) {
        this.partitions = partitions;
    }

    RecentRecords(Partitions partitions, PartitionMark mark) {
        this(partitions);
        for (int slot = 0; slot < mark.sequences().length; slot++) {
            inherited.set(slot, mark.sequences()[slot] > 0);
        }
        ByteSnapshot snapshot = ByteSnapshot.loading(mark.recent(), ByteOrder.BIG_ENDIAN);
        while (snapshot.hasMore(false)) {
            Series series = new Series();
            byInstrument.put(snapshot.integer("instrument", 0), series);
            series.transfer(snapshot, 0);
        }
    }

    /** The form that a {@link PartitionMark} stores. */
    public byte[] toBytes() {
        ByteSnapshot snapshot = ByteSnapshot.saving(ByteOrder.BIG_ENDIAN);
        new TreeMap<>(byInstrument).forEach((instrument, series) -> {
            snapshot.integer("instrument", instrument);
            series.transfer(snapshot, share(IN_MARKS));
        });
        return snapshot.toByteArray();
    }

    /** The verdict on a record, given the earlier ones of its instrument. */
    public RecordVerdict check(LiveTick tick, long latenessMillis) {
        Series series = seriesOf(tick);
        if (tick.record() != null) {
            return series.check(tick.record());
        }
        return switch (TickFlags.kind(tick.flags())) {
            case TickFlags.TRADE -> tick.isBar() ? series.checkBar(tick) : series.checkTrade(tick, latenessMillis);
            case TickFlags.CANCEL -> series.checkCancel(tick);
            case TickFlags.SPLIT -> series.checkSplit(tick);
            default -> tick.time() < series.latestQuote ? RecordVerdict.LATE : RecordVerdict.ACCEPTED;
        };
    }

    /** Leaves it to the history to recognise resends of the bars so far, so that a vendor can fill a gap in it. */
    public void forgetBars() {
        byInstrument.values().forEach(series -> series.bars.clear());
    }

    /** Remembers a record that goes into the log. */
    public void add(LiveTick tick) {
        seriesOf(tick).add(tick, share(IN_MEMORY));
    }

    /** Remembers the records of a batch from the log. */
    public void add(TickBatch ticks) {
        if (ticks.isSeed()) {
            for (int i = 0; i < ticks.size(); i++) {
                if (ticks.payload(i) instanceof WarmUp warmUp && warmUp.until() > 0) {
                    Series series = seriesOf(new LiveTick(ticks.instrument(i), warmUp.until(), 0, 0, 0));
                    series.latestPrice = Math.max(series.latestPrice, warmUp.until() - 1);
                    // The history may have versions that never passed here, from an import or a conversion.
                    series.bars.forget(warmUp.until() - 1);
                }
            }
            return;
        }
        Deque<LiveTick> records = new ArrayDeque<>();
        for (int i = ticks.size() - 1; i >= 0; i--) {
            LiveTick rest = TickFlags.isContinued(ticks.flags(i)) ? records.poll() : null;
            records.push(new LiveTick(
                    ticks.instrument(i), ticks.time(i), ticks.price(i), ticks.size(i), ticks.flags(i), rest, (BarRecord)
                            ticks.payload(i)));
        }
        records.stream().filter(tick -> !TickFlags.isInvented(tick.flags())).forEach(this::add);
    }

    private Series seriesOf(LiveTick tick) {
        return byInstrument.computeIfAbsent(tick.instrument(), instrument -> {
            Series series = new Series();
            // The history may have earlier bars.
            series.bars.forget(tick.time() - 1_000);
            if (inherited.get(partitions.slot(instrument))) {
                // Its earlier trades came from another feed or release.
                series.trades.forget(tick.time());
            }
            return series;
        });
    }

    private int share(int total) {
        return Math.clamp(total / partitions.count() / byInstrument.size(), MIN_PER_INSTRUMENT, MAX_PER_INSTRUMENT);
    }

    /** Covers times, prices and sizes. A cancel has the hash of its trade. Marks store the result. */
    private static long hash(LiveTick tick) {
        long rest = tick.next() == null ? tick.time() : hash(tick.next());
        int decimals = TickFlags.extraDecimals(
                TickFlags.extraPriceDecimals(tick.flags()), TickFlags.extraSizeDecimals(tick.flags()));
        return mix(mix(mix(mix(rest) + tick.price()) + tick.size()) + decimals);
    }

    private static long hash(BarRecord record) {
        long sum = 0;
        for (int column = 0; column < BarColumns.WIDTH; column++) {
            sum = mix(sum + BarColumns.value(record, column));
        }
        return sum;
    }

    private static long mix(long value) {
        return (value ^ (value >>> Integer.SIZE)) * 0x9e3779b97f4a7c15L;
    }

    /** The records of one instrument. A bar's time is its last millisecond. */
    private static final class Series {
        private final Fingerprints bars = new Fingerprints();
        private final Fingerprints trades = new Fingerprints();

        /** The time of the latest trade or bar. */
        private long latestPrice = -1;

        private long latestBar = -1;
        private long barMillis;
        private long latestQuote = -1;
        private long latestSplit = -1;
        private long splitHash;

        RecordVerdict check(BarRecord record) {
            boolean intraday = record.kind() == BarRecord.Kind.INTRADAY;
            boolean follows =
                    !record.has(BarRecord.DELETED) && (intraday ? record.start() : record.time()) > latestPrice;
            if (follows && intraday) {
                return RecordVerdict.ACCEPTED;
            }
            if (bars.contains(record.time(), hash(record))) {
                // Only the history knows whether there is something to delete again.
                return record.has(BarRecord.DELETED) ? RecordVerdict.UNVERIFIED : RecordVerdict.REPEATED;
            }
            if (intraday
                    && !record.has(BarRecord.DELETED)
                    && (trades.containsBetween(record.start(), record.end())
                            || (record.start() <= latestBar && record.time() > latestBar)
                            || (barMillis > 0
                                    && record.end() - record.start() != barMillis
                                    && bars.containsBetween(record.start(), record.end() + barMillis - 1_000)))) {
                return RecordVerdict.OVERLAP;
            }
            if (follows && !bars.containsBetween(record.time() - 999, record.end())) {
                return RecordVerdict.ACCEPTED;
            }
            return bars.hasForgotten(record.time()) ? RecordVerdict.UNVERIFIED : RecordVerdict.CORRECTED;
        }

        void add(BarRecord record, int limit) {
            if (record.has(BarRecord.DELETED)
                    && (bars.contains(record.time(), hash(record)) || bars.hasForgotten(record.time()))) {
                // If this deletion is part of a retry, the bar that it removes follows, and must reach the history.
                bars.forgetAfter(record.time(), hash(record), record.start());
            }
            bars.add(record.time(), hash(record), limit);
            // An official daily bar starts before the latest price, and extended hours can follow it.
            if (record.kind().isBar() && !record.has(BarRecord.DELETED) && record.start() > latestPrice) {
                latestPrice = record.time();
                if (record.kind() == BarRecord.Kind.INTRADAY) {
                    latestBar = latestPrice;
                    barMillis = record.end() - record.start();
                }
            }
        }

        /** The rule of data version 4, which has no corrections. */
        RecordVerdict checkBar(LiveTick bar) {
            long length = BarPrice.lengthMillis(bar.size());
            if (bar.time() - length >= latestPrice) {
                return RecordVerdict.ACCEPTED;
            }
            if (bars.contains(bar.time(), hash(bar))) {
                return RecordVerdict.REPEATED;
            }
            return RecordVerdict.OUT_OF_ORDER;
        }

        RecordVerdict checkTrade(LiveTick trade, long latenessMillis) {
            if (trade.time() <= latestBar) {
                return RecordVerdict.OVERLAP;
            }
            return trade.time() < latestPrice - latenessMillis && DataVersion.ofCluster() < 5
                    ? RecordVerdict.LATE
                    : RecordVerdict.ACCEPTED;
        }

        RecordVerdict checkCancel(LiveTick cancel) {
            if (trades.contains(cancel.time(), hash(cancel))) {
                return RecordVerdict.ACCEPTED;
            }
            return trades.hasForgotten(cancel.time()) ? RecordVerdict.LATE : RecordVerdict.UNKNOWN_TRADE;
        }

        RecordVerdict checkSplit(LiveTick split) {
            if (split.time() == latestSplit && hash(split) == splitHash) {
                return RecordVerdict.REPEATED;
            }
            return split.time() < latestPrice || split.time() <= latestSplit
                    ? RecordVerdict.OUT_OF_ORDER
                    : RecordVerdict.ACCEPTED;
        }

        void add(LiveTick tick, int limit) {
            if (tick.record() != null) {
                add(tick.record(), limit);
                return;
            }
            long time = tick.time();
            switch (TickFlags.kind(tick.flags())) {
                case TickFlags.TRADE -> {
                    (tick.isBar() ? bars : trades).add(time, hash(tick), limit);
                    latestPrice = Math.max(latestPrice, time);
                    if (tick.isBar()) {
                        latestBar = time;
                        barMillis = BarPrice.lengthMillis(tick.size());
                    }
                }
                case TickFlags.CANCEL -> trades.remove(time, hash(tick));
                case TickFlags.BID, TickFlags.ASK -> latestQuote = Math.max(latestQuote, time);
                case TickFlags.SPLIT -> {
                    latestSplit = time;
                    splitHash = hash(tick);
                }
                default -> {}
            }
        }

        void transfer(Snapshot snapshot, int limit) {
            latestPrice = snapshot.number("latest price", latestPrice);
            latestBar = snapshot.number("latest bar", latestBar);
            barMillis = snapshot.number("bar length", barMillis);
            latestQuote = snapshot.number("latest quote", latestQuote);
            latestSplit = snapshot.number("latest split", latestSplit);
            splitHash = snapshot.number("split hash", splitHash);
            bars.transfer(snapshot, limit);
            trades.transfer(snapshot, limit);
        }
    }
}
