package dev.bourse.reporting.query;

import dev.bourse.platform.api.Api;
import dev.bourse.reporting.rule.RoundTrip;
import dev.bourse.reporting.rule.TradedPosition;
import dev.bourse.reporting.rule.TradedPosition.Valuation;
import dev.bourse.reporting.rule.TradingResults;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The round trips of an account, and its equity over time. It reads the whole history of the account once, and notes
 * the positions at each point of the curve. A second query then finds the market's prices for them.
 */
public final class JournalReport {
    private static final List<String> COLUMNS = List.of(
            "symbol",
            "side",
            "opened",
            "closed",
            "quantity",
            "entryPrice",
            "exitPrice",
            "asset",
            "fees",
            "dividends",
            "profit");

    private static final int MAX_POINTS = 240;

    /** Limits points times positions, so the curve of an account with very many instruments has fewer points. */
    private static final int MAX_VALUATIONS = 12_000;

    private static final long SECOND = 1_000_000;
    private static final int EXTRA_DIGITS = 4;

    private final Reports reports;

    public JournalReport(Reports reports) {
        this.reports = reports;
    }

    /**
     * The content of the report.
     *
     * @param roundTrips the open ones and then those that ended in the period, newest first
     * @param results for each currency, the figures of the period and its curve
     */
    public record Journal(Table roundTrips, List<Api.TradingResults> results) {}

    /** The account at one moment, with what was paid in by currency. */
    private record Point(long time, Map<String, BigDecimal> paidIn, List<Valuation> positions) {}

    /** The journal of a period, which ends with the last output in the database at the latest. */
    public Future<Journal> of(int account, Filter filter) {
        return reports.position()
                .compose(position -> reports.inTransaction(connection -> InstrumentUnits.read(connection)
                        .map(units -> new History(units, filter, Math.min(filter.end() - 1, position.time())))
                        .compose(history -> Reports.forEachRow(
                                        connection, Queries.JOURNAL, Tuple.of(account, history.end), history::add)
                                .compose(read -> history.finish(connection)))));
    }

    private static final class History {
        private final Map<Integer, InstrumentUnits> units;
        private final Filter filter;
        private final long end;
        /** By asset, and then by currency. */
        private final Map<Integer, Map<String, TradedPosition>> byAsset = new HashMap<>();

        private final List<TradedPosition> positions = new ArrayList<>();
        private final Map<String, BigDecimal> paidIn = new HashMap<>();
        private final Map<String, TradingResults> results = new TreeMap<>();
        private final Deque<RoundTrip> newest = new ArrayDeque<>();
        private final List<Point> points = new ArrayList<>();

        /**
         * The time of the next point. The curve begins just before the first position, or at the start of the period.
         */
        private long next = Long.MAX_VALUE;

        private long step = SECOND;

        private History(Map<Integer, InstrumentUnits> units, Filter filter, long end) {
            this.units = units;
            this.filter = filter;
            this.end = end;
        }

        private void add(Row row) {
            long time = row.getLong("time");
            String kind = row.getString("kind");
            boolean hasShares = kind.equals("trade") || kind.equals("shares");
            if (hasShares && next == Long.MAX_VALUE) {
                begin(Math.max(filter.start(), time) - 1);
            }
            notePointsBefore(time);
            if (kind.equals("money")) {
                paidIn.merge(row.getString("asset"), decimal(row, "amount"), BigDecimal::add);
            } else if (hasShares
                    || kind.equals("dividend")
                    || byAsset.containsKey(units(row.getInteger("instrument")).baseId())) {
                book(kind, time, row);
            }
        }

        private void book(String kind, long time, Row row) {
            int instrument = row.getInteger("instrument");
            InstrumentUnits of = units(instrument);
            Map<String, TradedPosition> ofAsset = byAsset.computeIfAbsent(of.baseId(), asset -> new TreeMap<>());
            BigDecimal quantity = decimal(row, "quantity");
            BigDecimal amount = decimal(row, "amount");
            if (!kind.equals("split") || amount.signum() != 0) {
                ofAsset.computeIfAbsent(of.asset(), currency -> newPosition(instrument));
            }
            if (kind.equals("split")) {
                split(ofAsset, of.asset(), time, row);
                return;
            }
            TradedPosition position = Objects.requireNonNull(ofAsset.get(of.asset()));
            switch (kind) {
                case "trade" -> {
                    position.tradesIn(instrument);
                    takeOver(of, time, quantity, amount.divide(quantity.abs(), MathContext.DECIMAL128));
                    position.trade(time, quantity, amount, decimal(row, "other"));
                }
                case "shares" -> {
                    takeOver(of, time, quantity, amount);
                    transfer(position, time, quantity, amount);
                }
                default -> position.dividend(amount);
            }
        }

        /**
         * Shares that close a position in another currency leave it like a withdrawal, at the last price that the
         * account had there. They arrive in this currency like a deposit.
         */
        private void takeOver(InstrumentUnits of, long time, BigDecimal quantity, BigDecimal price) {
            Map<String, TradedPosition> ofAsset = Objects.requireNonNull(byAsset.get(of.baseId()));
            TradedPosition position = Objects.requireNonNull(ofAsset.get(of.asset()));
            for (TradedPosition other : ofAsset.values()) {
                BigDecimal beyond = position.valuation().shares().add(quantity);
                Valuation held = other.valuation();
                if (!other.equals(position) && beyond.signum() * held.shares().signum() < 0) {
                    BigDecimal moved =
                            beyond.abs().compareTo(held.shares().abs()) < 0 ? beyond.negate() : held.shares();
                    transfer(other, time, moved.negate(), held.price());
                    transfer(position, time, moved, price);
                }
            }
        }

        private void transfer(TradedPosition position, long time, BigDecimal quantity, BigDecimal price) {
            String currency = units(position.valuation().instrument()).asset();
            paidIn.merge(currency, position.transfer(time, quantity, price), BigDecimal::add);
        }

        private static void split(Map<String, TradedPosition> ofAsset, String paidIn, long time, Row row) {
            BigDecimal others = BigDecimal.ZERO;
            for (Map.Entry<String, TradedPosition> each : ofAsset.entrySet()) {
                BigDecimal shares = each.getValue().valuation().shares();
                BigDecimal money = each.getKey().equals(paidIn) ? decimal(row, "amount") : BigDecimal.ZERO;
                each.getValue().split(time, decimal(row, "quantity"), decimal(row, "other"), money, others);
                others = others.add(shares);
            }
        }

        private TradedPosition newPosition(int instrument) {
            InstrumentUnits of = units(instrument);
            TradingResults sums = results.computeIfAbsent(
                    of.asset(), asset -> new TradingResults(of.quote().scale()));
            positions.add(new TradedPosition(
                    instrument, of.base().scale(), of.quote().scale(), trip -> {
                        if (trip.closed() >= filter.start()) {
                            sums.add(trip);
                            newest.addFirst(trip);
                            if (newest.size() > filter.limit()) {
                                newest.removeLast();
                            }
                        }
                    }));
            return positions.getLast();
        }

        /** The step only doubles as time passes, so that a curve keeps its points from one call to the next. */
        private void begin(long start) {
            next = start;
            while ((end - start) / step >= MAX_POINTS) {
                step *= 2;
            }
        }

        private void notePointsBefore(long time) {
            while (next < Math.min(time, end)) {
                notePoint(next);
                next += step * (1 + (long) positions.size() * MAX_POINTS / MAX_VALUATIONS);
            }
        }

        private void notePoint(long time) {
            List<Valuation> valuations = new ArrayList<>();
            positions.forEach(position -> valuations.add(position.valuation()));
            points.add(new Point(time, Map.copyOf(paidIn), valuations));
        }

        private Future<Journal> finish(SqlConnection connection) {
            notePointsBefore(end);
            notePoint(end);
            List<Integer> instruments = new ArrayList<>();
            List<Long> times = new ArrayList<>();
            for (Point point : points) {
                point.positions.stream().filter(History::isHeld).forEach(position -> {
                    instruments.add(position.instrument());
                    times.add(point.time);
                });
            }
            return connection
                    .preparedQuery(Queries.PRICES)
                    .execute(Tuple.of(instruments.toArray(Integer[]::new), (Object) times.toArray(Long[]::new)))
                    .map(prices -> {
                        value(prices);
                        return new Journal(roundTrips(), results());
                    });
        }

        private static boolean isHeld(Valuation position) {
            return position.shares().signum() != 0;
        }

        /** There is one row for each position that is held, in the order of the points. */
        private void value(RowSet<Row> prices) {
            var rows = prices.iterator();
            for (Point point : points) {
                point.positions.replaceAll(position -> isHeld(position) ? valued(position, rows.next()) : position);
            }
        }

        private static Valuation valued(Valuation position, Row trade) {
            Long time = trade.getLong("time");
            return time == null ? position : position.at(decimal(trade, "price"), time);
        }

        private List<Api.TradingResults> results() {
            List<Api.TradingResults> all = new ArrayList<>();
            results.forEach((asset, sums) -> all.add(results(asset, sums)));
            return all;
        }

        private Api.TradingResults results(String asset, TradingResults sums) {
            int decimals = sums.maxDrawdown().scale();
            BigDecimal before = profit(points.getFirst(), asset);
            List<Api.EquityPoint> curve = new ArrayList<>();
            for (Point point : points) {
                BigDecimal total = profit(point, asset).setScale(decimals);
                BigDecimal equity = total.add(point.paidIn.getOrDefault(asset, BigDecimal.ZERO));
                sums.reach(total.subtract(before));
                curve.add(new Api.EquityPoint().time(point.time).equity(equity).profit(total.subtract(before)));
            }
            return new Api.TradingResults()
                    .asset(asset)
                    .roundTrips(sums.roundTrips())
                    .wins(sums.wins())
                    .losses(sums.losses())
                    .averageWin(sums.averageWin().orElse(null))
                    .averageLoss(sums.averageLoss().orElse(null))
                    .maxDrawdown(sums.maxDrawdown())
                    .curve(curve);
        }

        private BigDecimal profit(Point point, String asset) {
            return point.positions.stream()
                    .filter(position -> units(position.instrument()).asset().equals(asset))
                    .map(Valuation::profit)
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
        }

        private Table roundTrips() {
            Stream<RoundTrip> open = positions.stream()
                    .flatMap(position -> position.open().stream())
                    .sorted(Comparator.comparingLong(RoundTrip::opened).reversed());
            return new Table(
                    COLUMNS,
                    Stream.concat(open, newest.stream())
                            .map(trip -> row(trip).json())
                            .toList());
        }

        private Api.RoundTrip row(RoundTrip trip) {
            InstrumentUnits of = units(trip.instrument());
            Api.RoundTrip row = new Api.RoundTrip()
                    .symbol(of.symbol())
                    .side(trip.isLong() ? "long" : "short")
                    .opened(trip.opened())
                    .quantity(trimmed(trip.quantity(), of.base().scale()))
                    .entryPrice(price(trip.entryValue(), trip))
                    .asset(of.asset())
                    .fees(trip.fees())
                    .dividends(trip.dividends());
            return trip.closed() == 0
                    ? row
                    : row.closed(trip.closed())
                            .exitPrice(price(trip.exitValue(), trip))
                            .profit(trip.profit());
        }

        private static BigDecimal price(BigDecimal value, RoundTrip trip) {
            BigDecimal average = value.divide(trip.quantity(), value.scale() + EXTRA_DIGITS, RoundingMode.HALF_EVEN);
            return trimmed(average, value.scale());
        }

        /** Rounds to a few more decimals than given, and drops trailing zeros among the extra ones. */
        private static BigDecimal trimmed(BigDecimal number, int decimals) {
            BigDecimal rounded = number.setScale(decimals + EXTRA_DIGITS, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros();
            return rounded.setScale(Math.max(decimals, rounded.scale()));
        }

        private InstrumentUnits units(int instrument) {
            return Objects.requireNonNull(units.get(instrument));
        }

        private static BigDecimal decimal(Row row, String column) {
            return new BigDecimal(row.getString(column));
        }
    }
}
