package dev.bourse.reporting.query;

import dev.bourse.market.csv.Csv;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of a report.
 *
 * @param columns names of all columns, in order
 * @param rows one object for each row. A column without a value is missing
 */
public record Table(List<String> columns, List<JsonObject> rows) {
    /** Keeps copies of the lists. */
    public Table {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    static Table of(RowSet<Row> found) {
        List<JsonObject> rows = new ArrayList<>();
        for (Row row : found) {
            JsonObject object = new JsonObject();
            for (int column = 0; column < row.size(); column++) {
                Object value = row.getValue(column);
                if (value != null) {
                    object.put(row.getColumnName(column), value);
                }
            }
            rows.add(object);
        }
        return new Table(found.columnsNames(), rows);
    }

    /** The table as comma-separated values (RFC 4180) with a header line. */
    public String csv() {
        StringBuilder text = new StringBuilder(String.join(",", columns)).append("\r\n");
        for (JsonObject row : rows) {
            text.append(Csv.row(columns.stream().map(row::getValue))).append("\r\n");
        }
        return text.toString();
    }
}
