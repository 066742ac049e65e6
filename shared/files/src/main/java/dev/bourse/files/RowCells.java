package dev.bourse.files;

import dev.bourse.files.layout.Row;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes the values of a binary format as the cells of a row, one row after another. Used by one thread. */
final class RowCells {
    private final StringBuilder cells = new StringBuilder();

    RowCells text(String text) {
        cells.append(text).append(Row.SEPARATOR);
        return this;
    }

    RowCells whole(long number) {
        cells.append(number).append(Row.SEPARATOR);
        return this;
    }

    /** Writes only the decimals that the number needs. */
    RowCells decimal(long units, int decimals) {
        return text(BigDecimal.valueOf(units, decimals).stripTrailingZeros().toPlainString());
    }

    /** The price and the size of one side of a book. A price of {@code Long.MAX_VALUE} means no orders. */
    RowCells level(long price, int decimals, long size) {
        return price == Long.MAX_VALUE
                ? whole(0).whole(0)
                : decimal(price, decimals).whole(size);
    }

    /** Ends the row. */
    Row row(long number, List<String> names) {
        Row row = new Row(number, names, cells.substring(0, cells.length() - 1).getBytes(StandardCharsets.UTF_8));
        cells.setLength(0);
        return row;
    }
}
