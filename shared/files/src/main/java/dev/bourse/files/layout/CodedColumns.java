package dev.bourse.files.layout;

import dev.bourse.files.format.Digits;
import dev.bourse.files.format.SaleConditions;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.message.TickFlags;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the columns of a row that have words and codes: kind, side, conditions, corrections and the id. */
final class CodedColumns {
    /** The kind of a row about orders. */
    static final int BOOK = -1;

    /** The kind of a row about the connection or the venue. */
    static final int REFERENCE = -2;

    /** MetaTrader's TICK_FLAG_LAST and TICK_FLAG_VOLUME. */
    private static final int NEW_TRADE = 8 | 16;

    /** MetaTrader's TICK_FLAG_BUY. */
    private static final int BOUGHT = 32;

    /** MetaTrader's TICK_FLAG_SELL. */
    private static final int SOLD = 64;

    private static final int VENUE_BITS = 12;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final Layout layout;
    private final SaleConditions sampled;
    private final Consumer<String> notes;

    /** These columns have few different values, so most rows need no new text. */
    private final @Nullable CachedText[] recent = new CachedText[256];

    private static final class CachedText {
        private final byte[] written;
        private final String lowerCase;

        CachedText(String text) {
            written = text.getBytes(StandardCharsets.UTF_8);
            lowerCase = text.toLowerCase(Locale.ROOT).intern();
        }
    }

    CodedColumns(Layout layout, SaleConditions sampled, Consumer<String> notes) {
        this.sampled = sampled;
        this.layout = layout;
        this.notes = notes;
    }

    /** {@link TickFlags}, {@link #BOOK} or {@link #REFERENCE}. Some venues put the side or the order type here. */
    int kind(Row row) {
        return layout.has(ColumnRole.KIND) ? namedKind(row) : TickFlags.TRADE;
    }

    private int namedKind(Row row) {
        return switch (lowerCase(row, ColumnRole.KIND)) {
            case "",
                    "trade",
                    "t",
                    "aggtrade",
                    "match",
                    "last_match",
                    "last",
                    "quote",
                    "q",
                    "ticker",
                    "new",
                    "limit",
                    "market" -> TickFlags.TRADE;
            case "buy" -> TickFlags.BUY;
            case "sell" -> TickFlags.SELL;
            case "bid" -> TickFlags.BID;
            case "ask", "offer" -> TickFlags.ASK;
            case "cancel", "cancelled", "canceled", "bust", "break" -> TickFlags.CANCEL;
            case "split" -> TickFlags.SPLIT;
            case "depthupdate", "l2update", "received", "done", "change" -> BOOK;
            case "open" -> row.names().contains("order_id") ? BOOK : unknownKind(row);
            case "heartbeat", "subscriptions", "subscribe", "status" -> REFERENCE;
            // Databento's actions on orders. Other vendors mean other things with these letters.
            case "a", "c", "m", "r", "f", "n" -> row.names().contains("ts_recv") ? BOOK : unknownKind(row);
            default -> unknownKind(row);
        };
    }

    private int unknownKind(Row row) {
        throw unknown(row, ColumnRole.KIND, "trade, quote, bid, ask, cancel or split");
    }

    /** The {@link TickFlags} of the aggressor and of the sale conditions. */
    int flags(Row row) {
        int taker = layout.has(ColumnRole.CHANGE_MASK) ? sideInMask(row) : side(row, ColumnRole.SIDE);
        int maker = taker == 0 ? side(row, ColumnRole.MAKER_SIDE) : 0;
        return (maker == 0 ? taker : maker ^ (TickFlags.BUY | TickFlags.SELL)) | conditions(row);
    }

    /** Whether the row only repeats the price and size of an earlier trade. */
    boolean repeatsTrade(Row row) {
        return layout.has(ColumnRole.CHANGE_MASK) && (changes(row) & NEW_TRADE) == 0;
    }

    private int sideInMask(Row row) {
        return switch (changes(row) & (BOUGHT | SOLD)) {
            case BOUGHT -> TickFlags.BUY;
            case SOLD -> TickFlags.SELL;
            default -> 0;
        };
    }

    private int changes(Row row) {
        try {
            return Integer.parseInt(lowerCase(row, ColumnRole.CHANGE_MASK));
        } catch (NumberFormatException invalid) {
            throw unknown(row, ColumnRole.CHANGE_MASK, "an integer");
        }
    }

    /** Whether the row is a trade that was cancelled, or the tape's record of a cancellation or correction. */
    boolean isBroken(Row row) {
        return isSet(row, ColumnRole.CANCELLED) || (layout.has(ColumnRole.CORRECTION) && isCorrection(row));
    }

    private boolean isCorrection(Row row) {
        return switch (lowerCase(row, ColumnRole.CORRECTION)) {
            case "", "0", "00", "1", "01" -> false;
            case "7", "07", "8", "08", "10", "11", "12" -> true;
            default -> throw unknown(row, ColumnRole.CORRECTION, "0, 1, 7, 8, 10, 11 or 12");
        };
    }

    boolean isSet(Row row, ColumnRole role) {
        return layout.has(role) && isTrue(row, role);
    }

    private boolean isTrue(Row row, ColumnRole role) {
        return switch (lowerCase(row, role)) {
            case "", "0", "false", "f", "no", "n" -> false;
            case "1", "true", "t", "yes", "y" -> true;
            default -> throw unknown(row, role, "true or false");
        };
    }

    /** See {@link FileTick#id}. Each venue numbers its trades independently, so the lowest bits identify the venue. */
    long id(Row row) {
        long id = writtenId(row);
        return layout.has(ColumnRole.VENUE) ? atVenue(id, venue(row)) : id;
    }

    int venue(Row row) {
        return lowerCase(row, ColumnRole.VENUE).hashCode();
    }

    static long atVenue(long id, int venue) {
        if (id == FileTick.NO_ID) {
            return id;
        }
        return id >>> (Long.SIZE - 2 - VENUE_BITS) == 0
                ? id << VENUE_BITS | (venue & ((1 << VENUE_BITS) - 1))
                : id > 0 ? id : FileTick.unorderedId(id ^ venue);
    }

    /** Vendors write 0 or a word for null if a trade has no id. */
    private long writtenId(Row row) {
        int column = layout.column(ColumnRole.ID);
        if (isNull(row, column)) {
            return FileTick.NO_ID;
        }
        long number = Digits.signed(row.bytes(), row.from(column), row.to(column), 0);
        if (!Digits.isFault(number)) {
            return Math.max(number, FileTick.NO_ID);
        }
        long hash = FNV_BASIS;
        for (int index = row.from(column); index < row.to(column); index++) {
            hash = (hash ^ row.bytes()[index]) * FNV_PRIME;
        }
        return FileTick.unorderedId(hash);
    }

    /** Whether a cell is empty, or has a word that programs write for no value. */
    static boolean isNull(Row row, int column) {
        return !row.has(column)
                || ((row.bytes()[row.from(column)] | ' ') == 'n'
                        && row.text(column).matches("(?i)nan|null|none|n/?a"));
    }

    private int side(Row row, ColumnRole role) {
        return switch (lowerCase(row, role)) {
            case "buy", "b", "bid", "buyer", "1", "true" -> TickFlags.BUY;
            case "sell", "s", "ask", "a", "seller", "-1", "2", "false" -> TickFlags.SELL;
            case "", "unknown", "n", "-" -> 0;
            case "0" -> {
                if (role == ColumnRole.MAKER_SIDE) {
                    yield TickFlags.SELL;
                }
                notes.accept("a side of 0 is unknown, and 1 is a buy. If 0 is a buy, map the column to maker-side");
                yield 0;
            }
            default -> throw unknown(row, role, "buy or sell");
        };
    }

    private int conditions(Row row) {
        if (!isNull(row, layout.column(ColumnRole.CONDITION_MASK))) {
            try {
                return SaleConditions.ofMask(Integer.parseUnsignedInt(lowerCase(row, ColumnRole.CONDITION_MASK), 16));
            } catch (NumberFormatException invalid) {
                throw unknown(row, ColumnRole.CONDITION_MASK, "a hexadecimal number");
            }
        }
        int column = layout.column(ColumnRole.CONDITIONS);
        if (isNull(row, column)) {
            return 0;
        }
        if (sampled.areVendorCodes(row.bytes(), row.from(column), row.to(column))) {
            notes.accept(SaleConditions.IGNORED);
            return 0;
        }
        notes.accept(
                "conditions are read as US tape codes, some of which do not update prices (--columns conditions=)");
        return SaleConditions.flags(row.bytes(), row.from(column), row.to(column));
    }

    private String lowerCase(Row row, ColumnRole role) {
        int column = layout.column(role);
        if (isNull(row, column)) {
            return "";
        }
        byte[] bytes = row.bytes();
        int from = row.from(column);
        int to = row.to(column);
        int slot = (bytes[from] * 31 + bytes[to - 1] + to - from) & (recent.length - 1);
        CachedText cached = recent[slot];
        if (cached == null || !Arrays.equals(cached.written, 0, cached.written.length, bytes, from, to)) {
            cached = new CachedText(row.text(column));
            recent[slot] = cached;
        }
        return cached.lowerCase;
    }

    InvalidRow unknown(Row row, ColumnRole role, String allowed) {
        return new InvalidRow(
                RecordVerdict.UNKNOWN_MESSAGE,
                role + " must be " + allowed + ", but is '" + row.text(layout.column(role))
                        + "'. Ignore the column with --columns " + role + "=");
    }
}
