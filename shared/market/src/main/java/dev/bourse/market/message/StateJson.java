package dev.bourse.market.message;

import dev.bourse.market.instrument.Instrument;
import java.math.BigDecimal;
import java.util.List;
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
        StringBuilder document = new StringBuilder(1_024)
                .append("{\"symbol\":\"")
                .append(instrument.symbol())
                .append('"');
        for (StateColumns.Column column : columns) {
            BigDecimal number = column.value(instrument, record);
            if (number == null) {
                continue;
            }
            String value =
                    (column.unit() == StateColumns.Unit.TIME ? number.movePointRight(3) : number).toPlainString();
            fields.accept(column.name(), value);
            boolean decimal = column.unit().isDecimal();
            document.append(",\"").append(column.name()).append(decimal ? "\":\"" : "\":");
            document.append(value).append(decimal ? "\"" : "");
        }
        return document.append('}').toString();
    }
}
