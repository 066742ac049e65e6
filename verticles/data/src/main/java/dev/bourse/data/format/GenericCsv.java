package dev.bourse.data.format;

import dev.bourse.data.record.RecordVerdict;
import dev.bourse.data.record.SymbolCache;
import dev.bourse.data.record.TickSink;
import dev.bourse.shared.message.TickFlags;

/**
 * Lines of {@code timestamp,symbol,price,size} in the order of the first line. Other columns are ignored. {@link Times}
 * parses the times. New instruments get 6 price decimals and 4 size decimals by default.
 */
final class GenericCsv implements LineFormat {
    private final GenericColumns columns = new GenericColumns();
    private final TickFields fields;

    GenericCsv(FormatOptions options, SymbolCache symbols) {
        this.fields = new TickFields(options, symbols);
    }

    @Override
    public RecordVerdict line(byte[] bytes, int from, int to, TickSink sink) {
        RecordVerdict found = columns.find(bytes, from, to);
        if (found != RecordVerdict.ACCEPTED) {
            return found;
        }
        RecordVerdict verdict = fields.read(bytes, columns.fieldPlaces());
        if (verdict == RecordVerdict.ACCEPTED) {
            sink.tick(fields.instrument(), fields.time(), fields.price(), fields.size(), TickFlags.TRADE);
        }
        return verdict;
    }
}
