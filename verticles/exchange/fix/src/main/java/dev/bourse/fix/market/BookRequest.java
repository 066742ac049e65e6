package dev.bourse.fix.market;

import dev.bourse.marketdata.market.BookSnapshot;
import java.util.Set;
import java.util.TreeSet;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.AggregatedBook;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.NoMDEntryTypes;

/**
 * The data that a MarketDataRequest selects for each of its instruments.
 *
 * @param depth levels on each side
 * @param types values of MDEntryType
 * @param incremental whether changes follow the first snapshot, and not further snapshots
 */
record BookRequest(String id, int depth, Set<Character> types, boolean incremental) {
    private static final String TYPES = "0124578B";

    static BookRequest of(Message request) throws FieldNotFound {
        int depth = request.getInt(MarketDepth.FIELD);
        if (depth < 0 || depth > BookSnapshot.MAX_DEPTH) {
            throw new MarketRequestException(
                    MDReqRejReason.UNSUPPORTED_MARKETDEPTH,
                    "MarketDepth(264) must be from 0 to " + BookSnapshot.MAX_DEPTH + ", but is " + depth);
        }
        if (request.isSetField(AggregatedBook.FIELD) && !request.getBoolean(AggregatedBook.FIELD)) {
            throw new MarketRequestException(
                    MDReqRejReason.UNSUPPORTED_AGGREGATEDBOOK, "AggregatedBook(266) must be Y, but is N");
        }
        return new BookRequest(
                request.getString(MDReqID.FIELD),
                depth == 0 ? BookSnapshot.MAX_DEPTH : depth,
                types(request),
                !request.isSetField(MDUpdateType.FIELD)
                        || request.getInt(MDUpdateType.FIELD) == MDUpdateType.INCREMENTAL_REFRESH);
    }

    boolean wants(char type) {
        return types.contains(type);
    }

    private static Set<Character> types(Message request) throws FieldNotFound {
        Set<Character> types = new TreeSet<>();
        for (Group entry : request.getGroups(NoMDEntryTypes.FIELD)) {
            types.add(entry.getChar(MDEntryType.FIELD));
        }
        if (types.isEmpty() || types.stream().anyMatch(type -> TYPES.indexOf(type) < 0)) {
            throw new MarketRequestException(
                    MDReqRejReason.UNSUPPORTED_MDENTRYTYPE,
                    "MDEntryType(269) must be one of " + String.join(", ", TYPES.split("")) + ", but is " + types);
        }
        return types;
    }
}
