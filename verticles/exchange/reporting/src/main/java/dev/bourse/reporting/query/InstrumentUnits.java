package dev.bourse.reporting.query;

import io.vertx.core.Future;
import io.vertx.sqlclient.SqlConnection;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * The units that convert the amounts of an instrument to decimals.
 *
 * @param asset the symbol of its quote asset
 * @param base the smallest unit of its base asset
 * @param quote the smallest unit of its quote asset
 */
record InstrumentUnits(
        String symbol, String asset, BigDecimal base, BigDecimal quote, int baseId, int quoteId, String baseSymbol) {
    /** The units of all instruments, by their numbers. */
    static Future<Map<Integer, InstrumentUnits>> read(SqlConnection connection) {
        return connection.query(Queries.UNITS).execute().map(rows -> {
            Map<Integer, InstrumentUnits> units = new HashMap<>();
            rows.forEach(row -> units.put(
                    row.getInteger(0),
                    new InstrumentUnits(
                            row.getString(1),
                            row.getString(2),
                            new BigDecimal(row.getString(3)),
                            new BigDecimal(row.getString(4)),
                            row.getInteger(5),
                            row.getInteger(6),
                            row.getString(7))));
            return units;
        });
    }
}
