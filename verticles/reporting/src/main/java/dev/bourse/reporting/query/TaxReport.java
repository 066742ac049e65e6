package dev.bourse.reporting.query;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.reporting.rule.FifoLots;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Cursor;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The realised gains of an account, with one row for each sold lot. Reads the whole history of the account. */
public final class TaxReport {
    private static final List<String> COLUMNS =
            List.of("symbol", "quantity", "acquired", "sold", "asset", "cost", "proceeds", "gain");
    private static final int READ = 5_000;

    private final Reports reports;

    public TaxReport(Reports reports) {
        this.reports = reports;
    }

    private record Units(String symbol, String asset, BigDecimal base, BigDecimal quote) {}

    /** The sales in a period, oldest first. */
    public Future<Table> of(int account, Filter filter) {
        return reports.inTransaction(connection -> connection
                .query(Queries.UNITS)
                .execute()
                .compose(units -> connection.prepare(Queries.MOVEMENTS).compose(prepared -> {
                    Gains gains = new Gains(units(units), filter);
                    return read(prepared.cursor(Tuple.of(account, filter.end())), gains)
                            .map(done -> new Table(COLUMNS, gains.rows));
                })));
    }

    private static Future<Void> read(Cursor cursor, Gains gains) {
        return cursor.read(READ).compose(rows -> {
            rows.forEach(gains::add);
            return cursor.hasMore() ? read(cursor, gains) : cursor.close();
        });
    }

    private static Map<Integer, Units> units(RowSet<Row> rows) {
        Map<Integer, Units> units = new HashMap<>();
        rows.forEach(row -> units.put(
                row.getInteger(0),
                new Units(
                        row.getString(1),
                        row.getString(2),
                        new BigDecimal(row.getString(3)),
                        new BigDecimal(row.getString(4)))));
        return units;
    }

    /** The lots of all instruments, and the sales in the period. */
    private static final class Gains {
        private final Map<Integer, Units> units;
        private final Filter filter;
        private final Map<Integer, FifoLots> lots = new HashMap<>();
        private final List<JsonObject> rows = new ArrayList<>();

        private Gains(Map<Integer, Units> units, Filter filter) {
            this.units = units;
            this.filter = filter;
        }

        private void add(Row row) {
            long time = row.getLong(0);
            int instrument = row.getInteger(2);
            long quantity = row.getLong(4);
            long amount = row.getLong(5);
            FifoLots owned = lots.computeIfAbsent(instrument, first -> new FifoLots());
            switch (row.getString(3)) {
                case "buy" -> owned.buy(time, quantity, amount);
                case "withdraw" -> owned.withdraw(quantity);
                default -> owned.sell(time, quantity, amount).forEach(sale -> add(instrument, sale));
            }
        }

        private void add(int instrument, FifoLots.Sale sale) {
            if (sale.sold() < filter.start() || filter.instrument().orElse(instrument) != instrument) {
                return;
            }
            if (rows.size() == filter.limit()) {
                throw Problem.of(
                                ErrorCode.INVALID_PARAMETER,
                                "The period has more than " + filter.limit() + " sold lots. Choose a shorter one")
                        .field("startTime");
            }
            Units of = Objects.requireNonNull(units.get(instrument));
            JsonObject row = new JsonObject().put("symbol", of.symbol).put("quantity", text(sale.quantity(), of.base));
            if (sale.acquired() > 0) {
                row.put("acquired", sale.acquired());
            }
            rows.add(row.put("sold", sale.sold())
                    .put("asset", of.asset)
                    .put("cost", text(sale.cost(), of.quote))
                    .put("proceeds", text(sale.proceeds(), of.quote))
                    .put("gain", text(sale.gain(), of.quote)));
        }

        private static String text(long amount, BigDecimal unit) {
            return unit.multiply(BigDecimal.valueOf(amount)).toPlainString();
        }
    }
}
