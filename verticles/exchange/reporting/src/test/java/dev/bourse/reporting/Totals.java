package dev.bourse.reporting;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.protocol.BalanceAdjustedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.state.OutputDecoder;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts and sums of all outputs, and the same from the database. */
final class Totals implements OutputListener {
    private static final String QUERY = """
        SELECT (SELECT output FROM reporting.position) AS outputs,
          (SELECT count(*) FROM reporting.orders) AS orders,
          (SELECT count(*) FROM reporting.orders WHERE ended = 0) AS open,
          count(*) AS executions, coalesce(sum(quantity), 0)::bigint AS quantity,
          coalesce(sum(value), 0)::bigint AS value, coalesce(sum(fee), 0)::bigint AS fees,
          (SELECT coalesce(sum(filled), 0)::bigint FROM reporting.orders) AS filled,
          (SELECT coalesce(sum(trades), 0)::bigint FROM reporting.candles) AS matches,
          (SELECT count(*) FROM reporting.transfers) AS transfers
        FROM reporting.executions\
        """;

    private final Map<String, Long> counts = new TreeMap<>();
    private long number;

    /** The totals of an exchange's outputs. */
    static Map<String, Long> of(RecordedExchange exchange) {
        Totals totals = new Totals();
        OutputDecoder decoder = new OutputDecoder(totals);
        exchange.outputs().forEach(output -> decoder.decode(new UnsafeBuffer(output), 0));
        totals.counts.put("outputs", totals.number);
        totals.counts.put("open", (long) exchange.core().view().openOrders());
        totals.counts.put("matches", totals.counts.getOrDefault("executions", 0L) / 2);
        totals.counts.put("filled", totals.counts.getOrDefault("quantity", 0L));
        return totals.counts;
    }

    /** The totals of the tables. */
    static Future<Map<String, Long>> in(Pool database) {
        return database.query(QUERY).execute().map(rows -> {
            Map<String, Long> found = new TreeMap<>();
            var row = rows.iterator().next();
            for (int column = 0; column < row.size(); column++) {
                found.put(row.getColumnName(column), row.getLong(column));
            }
            return found;
        });
    }

    /** What the accounts own at the exchange, by account and asset. */
    static Map<String, Long> balances(CoreView exchange) {
        Map<String, Long> owned = new TreeMap<>();
        for (int account = 0; account < exchange.accountEnd(); account++) {
            for (int asset = 0; asset < exchange.assetCount(); asset++) {
                int id = exchange.assetId(asset);
                long amount = exchange.available(account, id) + exchange.held(account, id);
                if (amount != 0) {
                    owned.put(account + " " + id, amount);
                }
            }
        }
        return owned;
    }

    /** What a table with accounts, assets and amounts has, by account and asset. */
    static Future<Map<String, Long>> balances(Pool database, String table) {
        return database.query("SELECT account, asset, sum(amount)::bigint FROM " + table
                        + " GROUP BY account, asset HAVING sum(amount) <> 0")
                .execute()
                .map(rows -> {
                    Map<String, Long> owned = new TreeMap<>();
                    rows.forEach(row -> owned.put(row.getInteger(0) + " " + row.getInteger(1), row.getLong(2)));
                    return owned;
                });
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public void onHeader(long output, long timeMicros) {
        number = output;
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        counts.merge("orders", 1L, Long::sum);
    }

    @Override
    public void onTransferChanged(TransferChangedDecoder event) {
        counts.merge("transfers", 1L, Long::sum);
    }

    @Override
    public void onBalanceAdjusted(BalanceAdjustedDecoder event) {
        counts.merge("transfers", event.amount() == 0 ? 0 : 1L, Long::sum);
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        counts.merge("executions", 1L, Long::sum);
        counts.merge("quantity", event.quantity(), Long::sum);
        counts.merge("value", event.value(), Long::sum);
        counts.merge("fees", event.fee(), Long::sum);
    }
}
