package dev.bourse.files;

import dev.bourse.files.layout.FileContent;
import dev.bourse.files.layout.FileTick;
import dev.bourse.market.message.TickFlags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a file whose trades would be added to the same trades in another file, or to those of another instrument. It
 * compares files that have the same symbol at the same time. Used by one thread.
 */
final class Overlaps {
    /** Bounds the memory. Further files are compared with these only. */
    private static final int MAX_SPANS = 200_000;

    /** With fewer steps between bars, the shortest step may be a gap, such as a weekend, and not the bar length. */
    private static final int MIN_STEPS = 4;

    private static final long DAY = Duration.ofDays(1).toNanos();

    private final Map<Integer, List<Span>> earlier = new HashMap<>();
    private @Nullable Span[] current = {};
    private String file = "";
    private FileContent content = new FileContent(FileContent.TRADES, false);
    private int kept;

    /** The following ticks are those of this file. */
    void begin(String name, FileContent ofFile) {
        file = name;
        content = ofFile;
        Arrays.fill(current, null);
    }

    void add(FileTick tick) {
        if (!TickFlags.isTrade(tick.flags)) {
            return;
        }
        if (tick.symbol >= current.length) {
            current = Arrays.copyOf(current, 2 * tick.symbol + 1);
        }
        Span span = current[tick.symbol];
        if (span == null) {
            span = new Span(file, content, tick);
            current[tick.symbol] = span;
        }
        span.add(tick);
    }

    /** @throws IllegalArgumentException if the file conflicts with an earlier one */
    void end(IntFunction<String> symbols) {
        for (int symbol = 0; symbol < current.length; symbol++) {
            Span span = current[symbol];
            if (span == null) {
                continue;
            }
            List<Span> others = earlier.computeIfAbsent(symbol, first -> new ArrayList<>());
            for (Span other : others) {
                Optional<String> conflict = span.conflictWith(other);
                if (conflict.isPresent()) {
                    throw new IllegalArgumentException(other.file + " contains " + symbols.apply(symbol)
                            + " for the same period, " + conflict.get());
                }
            }
            if (kept++ < MAX_SPANS) {
                others.add(span);
            }
        }
    }

    /** The trades or bars of one symbol in one file. */
    private static final class Span {
        private final String file;
        private final FileContent content;
        private final boolean hasIds;
        private long first;
        private long last;
        private long previous;
        private long shortestStep = Long.MAX_VALUE;
        private long steps;
        private long checksum;
        private boolean wholeDays = true;

        Span(String file, FileContent content, FileTick tick) {
            this.file = file;
            this.content = content;
            this.hasIds = tick.id != FileTick.NO_ID;
            this.first = tick.nanos;
            this.last = tick.nanos;
            this.previous = tick.nanos;
        }

        void add(FileTick tick) {
            first = Math.min(first, tick.nanos);
            last = Math.max(last, tick.nanos);
            if (tick.nanos != previous) {
                shortestStep = Math.min(shortestStep, Math.abs(tick.nanos - previous));
                wholeDays &= DailyRows.isStepOfDays(Math.abs(tick.nanos - previous));
                previous = tick.nanos;
                steps++;
            }
            checksum += (tick.nanos * 31 + tick.price) * 31 + tick.size;
        }

        Optional<String> conflictWith(Span other) {
            if (first > other.end() || end() < other.first) {
                return Optional.empty();
            }
            String apart = ". Their volumes would be summed. Analyse them separately";
            if (!content.kind().equals(other.content.kind())) {
                return Optional.of("as " + other.content.kind() + " and not as " + content.kind() + apart);
            }
            if (isDailyFor(other) || other.isDailyFor(this)) {
                return Optional.empty();
            }
            if (hasLongerBarsThan(other) || other.hasLongerBarsThan(this)) {
                return Optional.of("as bars of a different length" + apart);
            }
            if (hasIds && other.hasIds) {
                return Optional.empty();
            }
            if (first == other.first && last == other.last && checksum == other.checksum) {
                return Optional.of("with the same values" + apart);
            }
            // Files of consecutive periods can both contain the moment at their boundary.
            boolean touches = first == other.last || last == other.first;
            return content.guessedSymbol() && other.content.guessedSymbol() && !touches
                    ? Optional.of("judging by its name. They may or may not be the same instrument. Merge them"
                            + " with --symbol, or analyse them separately")
                    : Optional.empty();
        }

        /** The last moment of the last bar, as far as the file shows it. A single bar at midnight is that of a day. */
        private long end() {
            boolean hasLength = steps >= MIN_STEPS || (steps == 0 && first % DAY == 0);
            return content.kind().equals(FileContent.BARS) && hasLength ? last + Math.min(shortestStep, DAY) - 1 : last;
        }

        /** Daily bars override intraday bars, so their volumes are not summed. */
        private boolean isDailyFor(Span other) {
            return content.kind().equals(FileContent.BARS)
                    && wholeDays
                    && shortestStep < 5 * DAY
                    && other.shortestStep <= DAY / 2;
        }

        /** Requires a factor of 1.5, because days and months vary in length, but not that much. */
        private boolean hasLongerBarsThan(Span other) {
            return content.kind().equals(FileContent.BARS)
                    && steps >= MIN_STEPS
                    && shortestStep / 3 * 2 > other.shortestStep;
        }
    }
}
