package dev.bourse.reporting.query;

import dev.bourse.market.position.FifoLots;
import dev.bourse.market.position.FifoLots.Fraction;
import dev.bourse.market.position.FifoLots.Sale;
import dev.bourse.market.position.FifoLots.Terms;
import dev.bourse.market.position.LotSource;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The realised gains of an account, with one row for each sold lot, fraction and dividend. Reads the whole history of
 * the account.
 */
public final class TaxReport {
    private static final List<String> COLUMNS =
            List.of("symbol", "quantity", "acquired", "sold", "asset", "cost", "proceeds", "gain", "kind", "costAsset");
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
    private record Gain(long time, int instrument, Api.RealisedGain row) {}

    /** The holdings in all assets, and their gains in the period. */
    private static final class Gains {
        private final Map<Integer, InstrumentUnits> units;
        private final Filter filter;
        /** For each traded asset, its instrument with the lowest number. */
        private final Map<Integer, Integer> firsts = new HashMap<>();
        /** By asset. */
        private final Map<Integer, Holding> holdings = new TreeMap<>();

        private final List<Gain> rows = new ArrayList<>();

        private Gains(Map<Integer, InstrumentUnits> units, Filter filter) {
            this.units = units;
            this.filter = filter;
            units.forEach((instrument, of) -> firsts.merge(of.baseId(), instrument, Math::min));
        }

        private Table table() {
            holdings.values().forEach(Holding::settle);
            rows.sort(Comparator.comparingLong(Gain::time));
            return new Table(COLUMNS, rows.stream().map(gain -> gain.row.json()).toList());
        }

        private void add(Row row) {
            int instrument = row.getInteger("instrument");
            InstrumentUnits of = Objects.requireNonNull(units.get(instrument));
            holding(of.baseId()).apply(new LotSource(instrument, of.quoteId()), row);
            Integer ofCurrency = firsts.get(of.quoteId());
            if (ofCurrency != null) {
                holding(of.quoteId()).pay(new LotSource(ofCurrency, LotSource.UNPRICED), row);
            }
        }

        private Holding holding(int asset) {
            return holdings.computeIfAbsent(asset, id -> new Holding(units, this::add));
        }

        private void add(Gain gain) {
            if (gain.time < filter.start()
                    || gain.time >= filter.end()
                    || filter.instrument().orElse(gain.instrument) != gain.instrument) {
                return;
            }
            if (rows.size() == filter.limit()) {
                throw Problem.of(
                                ErrorCode.INVALID_PARAMETER,
                                "The period has more than " + filter.limit() + " sold lots. Choose a shorter period")
                        .field("startTime");
            }
            rows.add(gain);
        }
    }

    /** The lots of one asset. They get the same calls as those of a gateway's position. */
    private static final class Holding {
        private final Map<Integer, InstrumentUnits> units;
        private final Consumer<Gain> gains;
        private final FifoLots lots = new FifoLots();
        /** By the id of a transfer that will be corrected: the first transfer of its chain. */
        private final Map<Long, FifoLots.Transfer> origins = new HashMap<>();
        /** The output of the last correction of a lot. Gains are not final before it. */
        private long until;

        private Holding(Map<Integer, InstrumentUnits> units, Consumer<Gain> gains) {
            this.units = units;
            this.gains = gains;
        }

        private void apply(LotSource source, Row row) {
            long time = row.getLong("time");
            long id = row.getLong("id");
            String kind = row.getString("kind");
            Terms terms = terms(row, "");
            switch (kind) {
                case "buy", "sell" -> lots.trade(source, kind.equals("buy"), id, time, terms);
                case "amended-buy", "amended-sell" ->
                    lots.amend(source, kind.equals("amended-buy"), id, time, terms(row, "old_"), terms);
                case "transfer" -> transfer(source, row, terms);
                case "split" -> {
                    long oldShares = row.getLong("old_quantity");
                    cashInLieu(source, row, lots.split(source, terms.quantity(), oldShares, this::add), oldShares);
                }
                case "odd-lot" -> cashInLieu(source, row, lots.cashOut(source, terms.quantity()), 1);
                case "dividend" -> {
                    Sale income = new Sale(0, time, 0, 0, terms.amount(), false, source, source);
                    add(kind, time, quantity(source, lots.quantity()), income);
                }
                default -> lots.begin(source, terms.quantity(), BigInteger.ZERO);
            }
            settleUnlessCorrected(row);
        }

        /** Books the money of a row, if this asset is the currency in which it was paid. */
        private void pay(LotSource source, Row row) {
            long time = row.getLong("time");
            long id = row.getLong("id");
            String kind = row.getString("kind");
            Terms payment = terms(row, "").payment();
            switch (kind) {
                case "buy", "sell" -> lots.trade(source, kind.equals("sell"), id, time, payment);
                case "amended-buy", "amended-sell" ->
                    lots.amend(
                            source,
                            kind.equals("amended-sell"),
                            id,
                            time,
                            terms(row, "old_").payment(),
                            payment);
                case "split", "odd-lot", "dividend" -> lots.payment(source, time, row.getLong("amount"));
                default -> {}
            }
            settleUnlessCorrected(row);
        }

        private static Terms terms(Row row, String prefix) {
            return new Terms(row.getLong(prefix + "quantity"), row.getLong(prefix + "amount"));
        }

        private void settleUnlessCorrected(Row row) {
            until = Math.max(until, row.getLong("until"));
            if (row.getLong("output") >= until) {
                settle();
            }
        }

        private void transfer(LotSource source, Row row, Terms terms) {
            FifoLots.Transfer origin = origins.get(row.getLong("corrects"));
            if (origin == null) {
                origin = lots.move(source, row.getLong("id"), row.getLong("time"), terms.quantity(), terms.amount());
            } else {
                lots.correct(origin, row.getLong("time"), terms.quantity());
            }
            if (row.getLong("until") != 0) {
                origins.put(row.getLong("id"), origin);
            }
        }

        /** A long position sells its fraction for the money, and a short position buys it back. */
        private void cashInLieu(LotSource source, Row row, Optional<Fraction> fraction, long oldShares) {
            long time = row.getLong("time");
            long money = row.getLong("amount");
            Fraction cut = fraction.orElse(new Fraction(0, 0, 0, source));
            if (cut.parts() != 0 || money != 0) {
                BigDecimal size = quantity(source, Math.abs(cut.parts()))
                        .divide(
                                BigDecimal.valueOf(oldShares),
                                units(source).base().scale() + FRACTION_DIGITS,
                                RoundingMode.HALF_UP);
                Sale sale = cut.parts() < 0
                        ? new Sale(time, cut.time(), 0, -money, -cut.cost(), true, source, cut.source())
                        : new Sale(cut.time(), time, 0, cut.cost(), money, false, cut.source(), source);
                add("fraction", time, size.stripTrailingZeros(), sale);
            }
        }

        private void settle() {
            lots.settle(0, this::add);
        }

        /** Money that came without a cost and was spent again is no sale. */
        private void add(Sale sale) {
            if (sale.ofProceeds().currency() != LotSource.UNPRICED || sale.cost() != 0) {
                add(
                        sale.covered() ? "short-sale" : "sale",
                        sale.covered() ? sale.acquired() : sale.sold(),
                        quantity(sale.ofCost(), sale.quantity()),
                        sale);
            }
        }

        private void add(String kind, long time, BigDecimal quantity, Sale sale) {
            Api.RealisedGain row = new Api.RealisedGain()
                    .symbol(units(sale.instrument()).symbol())
                    .quantity(quantity);
            if (sale.acquired() > 0) {
                row.acquired(sale.acquired());
            }
            row.sold(sale.sold() > 0 ? sale.sold() : time)
                    .asset(currency(sale.ofProceeds()))
                    .cost(money(sale.ofCost(), sale.cost(), quantity))
                    .proceeds(money(sale.ofProceeds(), sale.proceeds(), quantity));
            if (sale.hasGain()) {
                row.gain(money(sale.ofCost(), sale.gain(), quantity)).kind(kind);
            } else {
                row.kind(kind).costAsset(currency(sale.ofCost()));
            }
            gains.accept(new Gain(time, sale.instrument(), row));
        }

        private BigDecimal quantity(LotSource source, long baseUnits) {
            return units(source).base().multiply(BigDecimal.valueOf(baseUnits));
        }

        /** An unpriced lot is stated in its own asset: 100 euros that were paid are worth 100 euros. */
        private BigDecimal money(LotSource source, long amount, BigDecimal quantity) {
            return source.currency() == LotSource.UNPRICED
                    ? quantity
                    : units(source).quote().multiply(BigDecimal.valueOf(amount));
        }

        private String currency(LotSource source) {
            InstrumentUnits of = units(source);
            return source.currency() == LotSource.UNPRICED ? of.baseSymbol() : of.asset();
        }

        private InstrumentUnits units(LotSource source) {
            return units(source.instrument());
        }

        private InstrumentUnits units(int instrument) {
            return Objects.requireNonNull(units.get(instrument));
        }
    }
}
