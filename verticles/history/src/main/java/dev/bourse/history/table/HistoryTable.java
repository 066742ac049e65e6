package dev.bourse.history.table;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A table of the history that is recorded. Each has a time in microseconds as its first column. Prices and quantities
 * are exact decimals.
 */
public enum HistoryTable {
    /**
     * The ticks of the analysis. See {@link TickSql} for their kinds. A price is fine if it has more than nine
     * decimals.
     */
    TICKS(
            new Column("symbol", "VARCHAR"),
            new Column("sequence", "BIGINT"),
            new Column("price", Column.DECIMAL),
            new Column("quantity", Column.DECIMAL),
            new Column("aggressor", "VARCHAR"),
            new Column("kind", "VARCHAR"),
            new Column("flags", "INTEGER"),
            new Column("fine", "BOOLEAN")),
    /** The signals of the analysis. */
    SIGNALS(
            new Column("symbol", "VARCHAR"),
            new Column("sequence", "BIGINT"),
            new Column("engine", "VARCHAR"),
            new Column("version", "VARCHAR"),
            new Column("class", "VARCHAR"),
            new Column("strength", "DECIMAL(23,4)"),
            new Column("inputs", "VARCHAR")),
    /** The trades of the exchange. */
    TRADES(
            new Column("number", "BIGINT"),
            new Column("match", "BIGINT"),
            new Column("symbol", "VARCHAR"),
            new Column("price", Column.DECIMAL),
            new Column("quantity", Column.DECIMAL),
            new Column("aggressor", "VARCHAR"),
            new Column("price_ticks", "BIGINT"),
            new Column("quantity_lots", "BIGINT")),
    /** The cancellations and corrections of the exchange's trades. A cancellation has the price and the quantity 0. */
    AMENDMENTS(
            new Column("number", "BIGINT"),
            new Column("match", "BIGINT"),
            new Column("symbol", "VARCHAR"),
            new Column("price", Column.DECIMAL),
            new Column("quantity", Column.DECIMAL),
            new Column("price_ticks", "BIGINT"),
            new Column("quantity_lots", "BIGINT")),
    /** The best prices of the exchange's order books, one row for each change. */
    BOOKS(
            new Column("number", "BIGINT"),
            new Column("symbol", "VARCHAR"),
            new Column("bid", Column.DECIMAL),
            new Column("bid_quantity", Column.DECIMAL),
            new Column("ask", Column.DECIMAL),
            new Column("ask_quantity", Column.DECIMAL)),
    /** Bars and corporate actions on their way into the bar store. It has only text files. */
    NEW_BARS(Stream.concat(
                    Stream.of(new Column("symbol", "VARCHAR")),
                    Stream.concat(Stream.of("until", "version"), BarSql.VALUES.stream())
                            .map(name -> new Column(name, "BIGINT")))
            .toArray(Column[]::new));

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed
    private final List<Column> columns;

    HistoryTable(Column... columns) {
        this.columns = List.of(columns);
    }

    /**
     * A column.
     *
     * @param name name in SQL
     * @param type DuckDB's type
     */
    public record Column(String name, String type) {
        /** Has room for every scaled long with up to nine decimals. */
        public static final String DECIMAL = "DECIMAL(28,9)";

        /**
         * The column's type in a history with or without fine prices. Fine prices are not the default, because their
         * products overflow early.
         */
        String type(boolean fine) {
            return fine && name.equals("price") ? "DECIMAL(38,20)" : type;
        }
    }

    /** Name of the table in SQL, and of its folder. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The columns after {@code time}. */
    public List<Column> columns() {
        return columns;
    }
}
