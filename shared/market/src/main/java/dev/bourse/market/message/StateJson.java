package dev.bourse.market.message;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Writes a state for programs, with the columns of {@code states.csv}. Prices are decimal texts, and times are
 * microseconds. Unknown values are omitted.
 */
public final class StateJson {
    private StateJson() {}

    /** @param fields also receives each name and value of the document */
    public static String of(
            Instrument instrument,
            List<StateColumns.Column> columns,
            long[] record,
            BiConsumer<String, String> fields) {
        fields.accept("symbol", instrument.symbol());
        StringBuilder document = new StringBuilder(32 * columns.size())
                .append("{\"symbol\":\"")
                .append(instrument.symbol())
                .append('"');
        for (StateColumns.Column column : columns) {
            long units = record[column.index()];
            if (units == StateField.ABSENT) {
                continue;
            }
            String value = switch (column.unit()) {
                case TIME -> Long.toString(units * 1_000);
                case VOLUME ->
                    Objects.requireNonNull(column.value(instrument, record)).toPlainString();
                default ->
                    Decimals.format(units, column.unit().decimals(instrument, record[StateField.DECIMALS.ordinal()]));
            };
            fields.accept(column.name(), value);
            boolean decimal = column.unit().isDecimal();
            document.append(",\"").append(column.name()).append(decimal ? "\":\"" : "\":");
            document.append(value).append(decimal ? "\"" : "");
        }
        return document.append('}').toString();
    }
}
