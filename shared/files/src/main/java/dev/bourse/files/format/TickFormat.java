package dev.bourse.files.format;

import dev.bourse.files.record.SymbolCache;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/** The formats that have a parser of their own, because they are binary or need its speed. Both have times of day. */
public enum TickFormat {
    US_TRADES("US trades with sale conditions"),
    ITCH("NASDAQ TotalView-ITCH 5.0");

    /** The decimals of prices in both formats. Sizes have none. */
    public static final int PRICE_DECIMALS = 4;

    private static final int LONGEST_LINE = 1 << 16;

    private final String description;

    TickFormat(String description) {
        this.description = description;
    }

    /** The format of a stream that begins with these bytes. Empty for any other. */
    public static Optional<TickFormat> detect(byte[] head) {
        if (ItchMessage.begins(head)) {
            return Optional.of(ITCH);
        }
        return new String(head, StandardCharsets.ISO_8859_1).startsWith(UsTradesCsv.HEADER)
                ? Optional.of(US_TRADES)
                : Optional.empty();
    }

    /** Creates a parser for the ticks of the day that begins at this time. */
    public RecordFormat reader(SymbolCache symbols, Instant midnight) {
        return switch (this) {
            case US_TRADES -> new LineRecords(new UsTradesCsv(symbols, midnight.toEpochMilli()), LONGEST_LINE);
            case ITCH -> new ItchTicks(symbols, midnight.toEpochMilli());
        };
    }

    @Override
    public String toString() {
        return description;
    }
}
