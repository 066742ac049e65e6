package dev.bourse.cli.analyse;

import dev.bourse.files.Recording;
import dev.bourse.files.layout.FileTick;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.score.HorizonScore;
import dev.bourse.market.score.ScoredClass;
import dev.bourse.market.score.Scorer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the table {@code scorecard}, with a row for each class and horizon. Engines lag behind the replay, so the
 * signals are collected first, and the prices are read in a second pass. Used by one thread at a time.
 */
final class ScorecardTable {
    private static final long MINUTE = 60_000;

    /** Weekly and monthly bars cannot measure horizons of days. */
    private static final long LONGEST_BAR = 36 * 60 * MINUTE;

    private static final List<Column> COLUMNS = List.of(
            Column.text("engine"),
            Column.text("version"),
            Column.text("class"),
            Column.integer("signals"),
            Column.text("horizon"),
            Column.integer("completed"),
            Column.decimal("mean_return"),
            Column.integer("compared"),
            Column.integer("independent"),
            Column.decimal("hit_rate"),
            Column.decimal("mean_excess"),
            Column.decimal("low"),
            Column.decimal("high"),
            Column.text("verdict"));

    private final Recording recording;
    private final RegularHours hours;
    private final Scorer scorer = new Scorer();
    private final NavigableMap<Long, Scorer.DateInput> unfinished = new TreeMap<>();
    private final Series[] series;

    /** An instrument's latest split and opening trade. */
    private static final class Series {
        private boolean derived;
        private double shares = 1;
        private long splitTime = Long.MIN_VALUE;
        private long openTime = Long.MIN_VALUE;
        private long openPrice;
    }

    ScorecardTable(Recording recording, TradingCalendar calendar) {
        this.recording = recording;
        this.hours = new RegularHours(calendar);
        this.series = Stream.generate(Series::new)
                .limit(recording.universe().nextId())
                .toArray(Series[]::new);
        recording
                .universe()
                .instruments()
                .forEach(each -> series[each.id()].derived = Instrument.isDerived(each.symbol()));
    }

    /** Adds a signal that is not neutral. */
    void add(ScoredClass scored, Instrument instrument, long time) {
        if (!Instrument.isDerived(instrument.symbol())) {
            dateOf(time).signals(scored, instrument.id(), time, 1);
        }
    }

    /** Scores the added signals, and returns the number of rows written. */
    long write(Path directory, TableFormat format) throws IOException {
        recording.replayWithOpenings(this::read);
        finishUntil(Long.MAX_VALUE);
        try (TableWriter file = format.create(directory, "scorecard", COLUMNS)) {
            for (Scorer.ClassScore score : scorer.scores()) {
                for (HorizonScore row : score.horizons()) {
                    file.text(score.scored().engine())
                            .text(score.scored().version())
                            .text(score.scored().name());
                    file.integer(score.signals()).text(row.horizon());
                    file.integer(row.completed()).decimal(row.meanReturn());
                    file.integer(row.compared()).integer(row.independent()).decimal(row.hitRate());
                    file.decimal(row.meanExcess()).decimal(row.low()).decimal(row.high());
                    file.text(row.verdict()).endRow();
                }
            }
            return file.rows();
        }
    }

    private void read(FileTick tick) {
        Series own = series[tick.instrument];
        long time = tick.millis();
        int kind = TickFlags.kind(tick.flags);
        if (kind == TickFlags.SPLIT && time != own.splitTime) {
            own.shares *= (double) tick.price / tick.size;
            own.splitTime = time;
        } else if (kind == TickFlags.CANCEL && time == own.openTime && tick.price == own.openPrice) {
            dateOf(time).open(tick.instrument, time, 0);
            own.openTime = Long.MIN_VALUE;
        } else if (time / MINUTE != own.openTime / MINUTE && !own.derived && isPrice(tick)) {
            finishUntil(time);
            dateOf(time).open(tick.instrument, time, tick.price * own.shares);
            own.openTime = time;
            own.openPrice = tick.price;
        }
    }

    private static boolean isPrice(FileTick tick) {
        return TickFlags.opensBar(tick.flags)
                ? tick.barEnd() - tick.millis() <= LONGEST_BAR
                : TickFlags.isTrade(tick.flags) && TickFlags.setsLast(tick.flags) && tick.bar == null;
    }

    private Scorer.DateInput dateOf(long time) {
        RegularHours.Day date = hours.at(time);
        return unfinished.computeIfAbsent(date.end(), end -> scorer.begin(date));
    }

    private void finishUntil(long time) {
        Collection<Scorer.DateInput> ended = unfinished.headMap(time, true).values();
        ended.forEach(Scorer.DateInput::finish);
        ended.clear();
    }
}
