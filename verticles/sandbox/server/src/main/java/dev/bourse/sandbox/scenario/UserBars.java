package dev.bourse.sandbox.scenario;

import dev.bourse.dialect.Dialect;
import dev.bourse.files.FileOptions;
import dev.bourse.files.ReadListener;
import dev.bourse.files.Recording;
import dev.bourse.files.layout.FileTick;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarJoin;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.Split;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.crowd.DayShape;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The bars of a user's files, as the past of US stocks that go on from their last closes. Immutable. */
public final class UserBars {

    public static final UserBars NONE = new UserBars(Map.of());

    /** Bounds the memory. Each symbol keeps its newest bars, up to an equal share of these. */
    private static final int MAX_BARS = 200_000;

    private static final BigDecimal LOWEST = new BigDecimal("0.01");
    private static final BigDecimal HIGHEST = BigDecimal.valueOf(100_000);
    private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);

    private final Map<String, List<Bar>> bySymbol;

    private UserBars(Map<String, List<Bar>> bySymbol) {
        this.bySymbol = bySymbol;
    }

    /**
     * Reads files, folders or archives. Blocks.
     *
     * @param symbols the stocks to list, or none for all
     * @param notes gets a line for the stocks that were found, and one for the rows that were left out
     * @throws IllegalArgumentException if they have no bars, or a stock that the sandbox cannot list
     */
    public static UserBars read(
            List<Path> files, FileOptions options, Collection<String> symbols, Consumer<String> notes)
            throws IOException {
        LocalInstruments instruments = new LocalInstruments(Universe.EMPTY, /* adding= */ true);
        Map<String, List<Bar>> bySymbol = new TreeMap<>();
        try (Recording recording = Recording.read(files, options, instruments, ReadListener.NONE)) {
            FeedReport report = recording.report();
            if (report.rejections() > 0) {
                notes.accept("--bars: skipped " + report.rejections() + " of " + report.records() + " rows, such as "
                        + report.newestRejections().getLast());
            }
            Map<Integer, Series> wanted = new HashMap<>();
            recording.universe().instruments().stream()
                    .filter(each -> symbols.isEmpty() || symbols.contains(each.symbol()))
                    .forEach(each -> wanted.put(each.id(), new Series(each)));
            recording.replay(tick -> Optional.ofNullable(wanted.get(tick.instrument))
                    .ifPresent(series -> series.add(tick, Math.max(1, MAX_BARS / wanted.size()))));
            wanted.values().stream()
                    .filter(series -> !series.bars.isEmpty())
                    .forEach(series -> bySymbol.put(series.instrument.symbol(), series.after(recording)));
        }
        for (String symbol : symbols) {
            if (!bySymbol.containsKey(symbol)) {
                throw new IllegalArgumentException(
                        "--symbols must list only symbols found in --bars, but includes " + symbol);
            }
        }
        if (bySymbol.isEmpty() || bySymbol.size() > CrowdScenario.MAX_STOCKS) {
            throw new IllegalArgumentException("--bars must contain 1 to " + CrowdScenario.MAX_STOCKS
                    + " stocks, but contains " + bySymbol.size());
        }
        bySymbol.forEach(UserBars::check);
        notes.accept("--bars lists " + VenuePairs.some(bySymbol.keySet()));
        return new UserBars(bySymbol);
    }

    private static void check(String symbol, List<Bar> bars) {
        if (!symbol.matches(SandboxSections.ASSET) || symbol.equals(UsStocks.CURRENCY)) {
            throw new IllegalArgumentException("a symbol in --bars must be " + SandboxSections.AN_ASSET
                    + ", and not USD, but is " + symbol + ". Choose others with --symbols");
        }
        BigDecimal close = lastClose(bars);
        if (close.compareTo(LOWEST) < 0 || close.compareTo(HIGHEST) > 0) {
            throw new IllegalArgumentException("the last close of " + symbol + " must be from " + LOWEST + " to "
                    + HIGHEST + ", but is " + close.stripTrailingZeros().toPlainString());
        }
    }

    private static BigDecimal lastClose(List<Bar> bars) {
        return bars.getLast().prices().orElseThrow().close();
    }

    List<CrowdStock> stocks() {
        return bySymbol.entrySet().stream()
                .map(each -> UsStocks.of(new Dialect.Brokerage.Stock(
                        each.getKey(), each.getKey(), "Other", lastClose(each.getValue()), (int)
                                CrowdStock.VOLATILITY)))
                .toList();
    }

    /** The earliest start of a market in which the crowd's first trades come after all bars. */
    public Optional<Instant> firstStart() {
        return bySymbol.values().stream()
                .map(bars -> instant(bars.getLast().end() + MINUTE))
                .max(Comparator.naturalOrder());
    }

    /**
     * Sums the bars of a stock up to those of a period, oldest first. Empty if it has none, or only longer ones.
     *
     * @param before only bars that have ended by this time, in microseconds since 1970
     */
    public Optional<List<Bar>> past(String symbol, BarSize period, TradingCalendar calendar, long before, int limit) {
        List<Bar> bars = bySymbol.getOrDefault(symbol, List.of());
        if (bars.stream().noneMatch(bar -> bar.end() - bar.start() <= period.nominalMillis() * 1_000)) {
            return Optional.empty();
        }
        BarJoin join = new BarJoin(calendar, period);
        for (Bar bar : bars) {
            // A daily bar has the date of the file in UTC, whose middle has the same date in the market's zone.
            Interval interval = period.interval(calendar, instant((bar.start() + bar.end()) / 2));
            long end = DayShape.micros(interval.end());
            if (end <= before) {
                join.add(new Bar(DayShape.micros(interval.start()), end, bar.prices(), bar.totals()));
            }
        }
        return Optional.of(join.newest(limit, Long.MIN_VALUE));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    /** The latest bars of one stock. */
    private static final class Series {
        final Instrument instrument;
        final Deque<Bar> bars = new ArrayDeque<>();

        Series(Instrument instrument) {
            this.instrument = instrument;
        }

        void add(FileTick tick, int max) {
            if (tick.bar != null && tick.isMarketEvent()) {
                bars.addLast(tick.scaledBar().toBar());
            }
            if (bars.size() > max) {
                bars.removeFirst();
            }
        }

        /** The bars in the shares after the recording's last split, and in the stock's ticks and lots. */
        List<Bar> after(Recording recording) {
            Stream<Bar> adjusted = bars.stream();
            for (Split split : recording.splits(instrument)) {
                adjusted = adjusted.map(split::adjust);
            }
            return adjusted.map(Series::rounded).toList();
        }

        private static Bar rounded(Bar bar) {
            Bar.Prices prices = bar.prices()
                    .orElseThrow()
                    .map(price -> price.setScale(UsStocks.TICK.scale(), RoundingMode.HALF_EVEN)
                            .max(UsStocks.TICK));
            BigDecimal volume = bar.totals().volume().setScale(UsStocks.LOT.scale(), RoundingMode.HALF_EVEN);
            BigDecimal none = BigDecimal.ZERO.setScale(volume.scale());
            return new Bar(
                    bar.start(),
                    bar.end(),
                    Optional.of(prices),
                    new Bar.Totals(volume, none, none, volume.multiply(prices.close()), 1));
        }
    }
}
