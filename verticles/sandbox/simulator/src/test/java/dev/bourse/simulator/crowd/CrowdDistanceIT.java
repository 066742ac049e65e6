package dev.bourse.simulator.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.platform.file.SharedData;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.crowd.MarketSample.Statistic;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures how far the crowd is from real markets, and prints the table of docs/reference/simulation-accuracy.md. A day
 * of five default stocks is compared with a day of four US stocks, and half an hour of their books with Bitstamp's.
 * Each figure is the median over all pairs. Beside it stands that of the US stocks among each other, or of the two
 * halves of Bitstamp's recording.
 */
@Tag("long")
class CrowdDistanceIT {
    private static final double MAX_MEDIAN = 0.3;
    /** The stocks, by their ranks in activity. */
    private static final List<Integer> RANKS = List.of(1, 3, 10, 30, 90);

    private static final long SEED = Long.getLong("bourse.crowd.seed", 2_001);
    private static final long OPENING = Duration.ofMinutes(9 * 60 + 30).toMillis();
    private static final long HALF_HOUR = Duration.ofMinutes(30).toMillis();
    /** The recording begins with the whole book, and ends with invented deletions of it. */
    private static final int FIRST_BOOK = 6_512;

    private static final int LAST_BOOK = 6_518;

    private final List<MarketSample> crowd = new ArrayList<>();
    private final List<SampledTape> crowdTapes = new ArrayList<>();
    private final Map<String, MarketSample> stocks = new TreeMap<>();
    private final Map<String, SampledTape> tapes = new TreeMap<>();
    private final StringBuilder table = new StringBuilder("\n");

    @Test
    void theCrowdStaysCloseToRealMarkets() throws IOException {
        readStocks();
        List<String[]> orders = rows("orders/bitstamp-2026/orders.csv.gz");
        List<MarketSample> bitstamp = List.of(book(orders, 0, 1));
        List<MarketSample> halves = List.of(book(orders, 0, 0.5), book(orders, 0.5, 1));
        RANKS.forEach(this::simulate);

        double[] ofCrowd = new double[Statistic.values().length];
        double[] ofReal = new double[ofCrowd.length];
        for (Statistic each : Statistic.values()) {
            Collection<MarketSample> real = each.isOfBook() ? halves : stocks.values();
            ofCrowd[each.ordinal()] = distance(each, crowd, each.isOfBook() ? bitstamp : real);
            ofReal[each.ordinal()] = distance(each, real, real);
            row(each.label, ofCrowd[each.ordinal()], ofReal[each.ordinal()]);
        }
        row("median", median(Arrays.stream(ofCrowd)), median(Arrays.stream(ofReal)));
        shares("trades at multiples of five cents", SampledTape::roundShare);
        shares("aggressive orders within 10 ms of the one before", SampledTape::quickShare);
        System.getLogger("crowd").log(System.Logger.Level.INFO, table);

        assertThat(median(Arrays.stream(ofCrowd))).isLessThan(MAX_MEDIAN);
    }

    private void row(String label, double ofCrowd, double ofReal) {
        table.append(String.format(Locale.ROOT, "| %s | %.2f | %.2f |%n", label, ofCrowd, ofReal));
    }

    private void shares(String label, ToDoubleFunction<SampledTape> share) {
        table.append("| ").append(label);
        for (Collection<SampledTape> group : List.of(crowdTapes, tapes.values())) {
            table.append(group.stream()
                    .map(tape -> String.valueOf(Math.round(100 * share.applyAsDouble(tape))))
                    .collect(Collectors.joining(", ", " | ", " %")));
        }
        table.append(" |\n");
    }

    private static double distance(Statistic statistic, Collection<MarketSample> some, Collection<MarketSample> real) {
        return median(some.stream()
                .flatMapToDouble(one -> real.stream()
                        .filter(other -> !other.equals(one))
                        .mapToDouble(other -> one.distance(other, statistic))));
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2;
    }

    private static List<String[]> rows(String file) throws IOException {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(SharedData.file(file))), StandardCharsets.UTF_8))) {
            return lines.lines().skip(1).map(line -> line.split(",", -1)).toList();
        }
    }

    /** Trades that were made outside the exchanges, which have the venue D, are left out. */
    private void readStocks() throws IOException {
        for (String[] row : rows("trades/us_trades_20131007_AIG_BAC_IBM_SPY.csv.gz")) {
            if (!row[4].equals("D") && row[6].equals("0")) {
                tapes.computeIfAbsent(
                                row[1], name -> new SampledTape(stocks.computeIfAbsent(name, _ -> new MarketSample())))
                        .trade(Long.parseLong(row[0]) - OPENING, Long.parseLong(row[2]) / 100, Long.parseLong(row[3]));
            }
        }
        tapes.values().forEach(SampledTape::end);
    }

    /** A part of the recording, without the orders that are deleted in the millisecond of their creation. */
    private static MarketSample book(List<String[]> rows, double from, double to) {
        Set<String> fleeting = rows.stream()
                .filter(row -> row[5].equals("deleted"))
                .map(row -> row[0] + " " + row[2])
                .collect(Collectors.toSet());
        long first = Long.parseLong(rows.get(FIRST_BOOK)[2]);
        MarketSample sample = new MarketSample();
        SampledBook book = new SampledBook(sample, first + (long) (from * HALF_HOUR), first + (long) (to * HALF_HOUR));
        long time = 0;
        for (String[] row : rows.subList(0, rows.size() - LAST_BOOK)) {
            time = Math.max(time, Long.parseLong(row[2]));
            long id = Long.parseLong(row[0]);
            double size = Double.parseDouble(row[4]);
            if (row[5].equals("created") && !fleeting.contains(row[0] + " " + row[2])) {
                book.rest(time, id, row[6].equals("bid") ? 1 : -1, Math.round(Double.parseDouble(row[3])), size);
            } else if (row[5].equals("deleted") && size > 0) {
                book.cancel(time, id);
            } else {
                book.resize(time, id, size);
            }
        }
        book.end();
        return sample;
    }

    private void simulate(int rank) {
        CrowdScenario all = CrowdScenario.standard(CrowdScenario.STANDARD_STOCKS);
        List<CrowdStock> ranked = all.stocks().stream()
                .sorted(Comparator.comparingDouble(CrowdStock::activity).reversed())
                .toList();
        Crowd flow = new Crowd(all.only(List.of(ranked.get(rank - 1).symbol())), SEED + rank);
        CrowdTrial trial = new CrowdTrial(flow, CrowdTrial.NEW_YORK, CrowdTrial.MIDNIGHT);
        MarketSample sample = new MarketSample();
        long noon = Duration.ofMinutes(150).toMillis();
        Sampler sampler = new Sampler(new SampledTape(sample), new SampledBook(sample, noon, noon + HALF_HOUR));
        trial.exchange.observe(sampler);
        trial.pass(Duration.ofHours(17));
        sampler.tape.end();
        sampler.book.end();
        crowd.add(sample);
        crowdTapes.add(sampler.tape);
    }

    private static final class Sampler extends OutputObserver {
        final SampledTape tape;
        final SampledBook book;

        Sampler(SampledTape tape, SampledBook book) {
            this.tape = tape;
            this.book = book;
        }

        private long millis() {
            return (outputTime() - CrowdTrial.MIDNIGHT) / 1_000 - OPENING;
        }

        @Override
        public void onOrderRested(OrderRestedDecoder event) {
            book.rest(millis(), event.orderId(), event.side() == Side.BUY ? 1 : -1, event.price(), (double)
                    event.displayed());
        }

        @Override
        public void onOrderReplaced(OrderReplacedDecoder event) {
            if (event.keptPriority() == Flag.YES) {
                book.resize(millis(), event.orderId(), (double) event.remaining());
            } else {
                book.cancel(millis(), event.orderId());
            }
        }

        @Override
        public void onOrderCancelled(OrderCancelledDecoder event) {
            book.cancel(millis(), event.orderId());
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            book.resize(millis(), event.orderId(), (double) event.remaining());
            if (event.liquidity() == Liquidity.TAKER) {
                tape.trade(millis(), event.price(), event.quantity());
            }
        }
    }
}
