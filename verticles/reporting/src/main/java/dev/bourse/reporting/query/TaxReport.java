package dev.bourse.reporting.query;

import dev.bourse.market.position.FifoLots;
import dev.bourse.market.position.FifoLots.Fraction;
import dev.bourse.market.position.FifoLots.Sale;
import dev.bourse.market.position.FifoLots.Terms;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The realised gains of an account, with one row for each sold lot, fraction and dividend. Reads the whole history of
 * the account.
 */
public final class TaxReport {
    private static final List<String> COLUMNS =
            List.of("symbol", "quantity", "acquired", "sold", "asset", "cost", "proceeds", "gain", "kind");
    private static final int FRACTION_DIGITS = 6;

    private final Reports reports;

    public TaxReport(Reports reports) {
        this.reports = reports;
    }

    /** The gains that arose in a period, oldest first. */
    public Future<Table> of(int account, Filter filter) {
        return reports.inTransaction(connection -> InstrumentUnits.read(connection)
                .map(units -> new Gains(units, filter))
                .compose(gains -> Reports.forEachRow(
                                connection, Queries.MOVEMENTS, Tuple.of(account, filter.end()), gains::add)
                        .map(done -> gains.table())));
    }

    /** A row with the time at which its gain arose. */
    private record Gain(long time, Api.RealisedGain row) {}

    /** The holdings in all instruments, and their gains in the period. */
    private static final class Gains {
        private final Map<Integer, InstrumentUnits> units;
        private final Filter filter;
        private final Map<Integer, Holding> holdings = new TreeMap<>();
        private final List<Gain> rows = new ArrayList<>();

        private Gains(Map<Integer, InstrumentUnits> units, Filter filter) {
            this.units = units;
            this.filter = filter;
        }

        private Table table() {
            holdings.values().forEach(Holding::settle);
            rows.sort(Comparator.comparingLong(Gain::time));
            return new Table(COLUMNS, rows.stream().map(gain -> gain.row.json()).toList());
        }

        private void add(Row row) {
            int instrument = row.getInteger("instrument");
            if (filter.instrument().orElse(instrument) == instrument) {
                holdings.computeIfAbsent(
                                instrument, id -> new Holding(Objects.requireNonNull(units.get(id)), this::add))
                        .apply(row);
            }
        }

        private void add(Gain gain) {
            if (gain.time < filter.start() || gain.time >= filter.end()) {
                return;
            }
            if (rows.size() == filter.limit()) {
                throw Problem.of(
                                ErrorCode.INVALID_PARAMETER,
                                "The period has more than " + filter.limit() + " sold lots. Choose a shorter one")
                        .field("startTime");
            }
            rows.add(gain);
        }
    }

    /** The lots of one instrument. They get the same calls as those of a gateway's position. */
    private static final class Holding {
        private final InstrumentUnits units;
        private final Consumer<Gain> gains;
        private final FifoLots lots = new FifoLots();
        /** By the id of a transfer that will be corrected: the first transfer of its chain. */
        private final Map<Long, FifoLots.Transfer> origins = new HashMap<>();
        /** The output of the last correction of a lot. Gains are not final before it. */
        private long until;

        private Holding(InstrumentUnits units, Consumer<Gain> gains) {
            this.units = units;
            this.gains = gains;
        }

        private void apply(Row row) {
            long time = row.getLong("time");
            long id = row.getLong("id");
            String kind = row.getString("kind");
            Terms terms = new Terms(row.getLong("quantity"), row.getLong("amount"));
            switch (kind) {
                case "buy", "sell" -> lots.trade(kind.equals("buy"), id, time, terms);
                case "amended-buy", "amended-sell" ->
                    lots.amend(
                            kind.equals("amended-buy"),
                            id,
                            time,
                            new Terms(row.getLong("old_quantity"), row.getLong("old_amount")),
                            terms);
                case "transfer" -> transfer(row, terms);
                case "split" -> split(time, terms.quantity(), row.getLong("old_quantity"), terms.amount());
                case "dividend" ->
                    add(kind, time, quantity(lots.quantity()), new Sale(0, time, 0, 0, terms.amount(), false));
                default -> lots.begin(terms.quantity(), BigInteger.ZERO, BigInteger.ZERO);
            }
            until = Math.max(until, row.getLong("until"));
            if (row.getLong("output") >= until) {
                settle();
            }
        }

        private void transfer(Row row, Terms terms) {
            FifoLots.Transfer origin = origins.get(row.getLong("corrects"));
            if (origin == null) {
                origin = lots.move(row.getLong("id"), row.getLong("time"), terms.quantity(), terms.amount());
            } else {
                lots.correct(origin, row.getLong("time"), terms.quantity());
            }
            if (row.getLong("until") != 0) {
                origins.put(row.getLong("id"), origin);
            }
        }

        /** A long position sells its fraction for the money, and a short position buys it back. */
        private void split(long time, long newShares, long oldShares, long money) {
            Fraction cut = lots.split(newShares, oldShares, this::add).orElse(new Fraction(0, 0, 0));
            if (cut.parts() != 0 || money != 0) {
                BigDecimal size = quantity(Math.abs(cut.parts()))
                        .divide(
                                BigDecimal.valueOf(oldShares),
                                units.base().scale() + FRACTION_DIGITS,
                                RoundingMode.HALF_UP);
                Sale sale = cut.parts() < 0
                        ? new Sale(time, cut.time(), 0, -money, -cut.cost(), true)
                        : new Sale(cut.time(), time, 0, cut.cost(), money, false);
                add("fraction", time, size.stripTrailingZeros(), sale);
            }
        }

        private void settle() {
            lots.settle(0, this::add);
        }

        private void add(Sale sale) {
            add(
                    sale.covered() ? "short-sale" : "sale",
                    sale.covered() ? sale.acquired() : sale.sold(),
                    quantity(sale.quantity()),
                    sale);
        }

        private void add(String kind, long time, BigDecimal quantity, Sale sale) {
            Api.RealisedGain row = new Api.RealisedGain().symbol(units.symbol()).quantity(quantity);
            if (sale.acquired() > 0) {
                row.acquired(sale.acquired());
            }
            row.sold(sale.sold() > 0 ? sale.sold() : time)
                    .asset(units.asset())
                    .cost(money(sale.cost()))
                    .proceeds(money(sale.proceeds()))
                    .gain(money(sale.gain()))
                    .kind(kind);
            gains.accept(new Gain(time, row));
        }

        private BigDecimal quantity(long baseUnits) {
            return units.base().multiply(BigDecimal.valueOf(baseUnits));
        }

        private BigDecimal money(long amount) {
            return units.quote().multiply(BigDecimal.valueOf(amount));
        }
    }
}
