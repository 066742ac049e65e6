package dev.bourse.fix.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import quickfix.Group;
import quickfix.Message;
import quickfix.UtcTimestampPrecision;
import quickfix.field.ApplQueueResolution;
import quickfix.field.LastUpdateTime;
import quickfix.field.MDEntryDate;
import quickfix.field.MDEntryID;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryTime;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateAction;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntries;
import quickfix.field.NumberOfOrders;
import quickfix.field.Symbol;

/** Builds a snapshot or an incremental refresh of one instrument, from ticks and lots. */
final class RefreshMessage {
    /** Both versions of FIX have these fields in this order. */
    private static final int[] ORDER = {
        MDUpdateAction.FIELD,
        MDEntryType.FIELD,
        MDEntryID.FIELD,
        Symbol.FIELD,
        MDEntryPx.FIELD,
        MDEntrySize.FIELD,
        MDEntryDate.FIELD,
        MDEntryTime.FIELD,
        NumberOfOrders.FIELD
    };

    private final Message message = new Message();
    private final InstrumentDefinition instrument;
    private final boolean incremental;
    private final UtcTimestampPrecision precision;

    RefreshMessage(String requestId, InstrumentDefinition instrument, boolean incremental, boolean micros) {
        precision = micros ? UtcTimestampPrecision.MICROS : UtcTimestampPrecision.MILLIS;
        this.instrument = instrument;
        this.incremental = incremental;
        message.getHeader()
                .setString(
                        MsgType.FIELD,
                        incremental
                                ? MsgType.MARKET_DATA_INCREMENTAL_REFRESH
                                : MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH);
        message.setString(MDReqID.FIELD, requestId);
        message.setInt(NoMDEntries.FIELD, 0);
        if (!incremental) {
            message.setString(Symbol.FIELD, instrument.symbol());
        }
    }

    void level(char action, char type, long price, long size, long orders) {
        Group entry = add(action, type);
        entry.setString(MDEntryPx.FIELD, instrument.price(price));
        if (action != MDUpdateAction.DELETE) {
            entry.setString(MDEntrySize.FIELD, instrument.quantity(size));
            entry.setString(NumberOfOrders.FIELD, Long.toString(orders));
        }
    }

    void trade(Trade trade) {
        Group entry = add(MDUpdateAction.NEW, MDEntryType.TRADE);
        if (incremental) {
            entry.setString(MDEntryID.FIELD, Long.toString(trade.matchId()));
        }
        entry.setString(MDEntryPx.FIELD, instrument.price(trade.price()));
        entry.setString(MDEntrySize.FIELD, instrument.quantity(trade.quantity()));
        LocalDateTime time = utc(trade.time());
        entry.setUtcDateOnly(MDEntryDate.FIELD, time.toLocalDate());
        entry.setUtcTimeOnly(MDEntryTime.FIELD, time.toLocalTime(), precision);
    }

    void amended(AmendedTrade trade) {
        Group entry = add(trade.cancels() ? MDUpdateAction.DELETE : MDUpdateAction.CHANGE, MDEntryType.TRADE);
        entry.setString(MDEntryID.FIELD, Long.toString(trade.matchId()));
        entry.setString(MDEntryPx.FIELD, instrument.price(trade.cancels() ? trade.oldPrice() : trade.price()));
        entry.setString(
                MDEntrySize.FIELD, instrument.quantity(trade.cancels() ? trade.oldQuantity() : trade.quantity()));
    }

    /** Adds a statistic of the day if it has changed. 0 stands for none. */
    void statistic(char type, long before, long now) {
        if (before == now) {
            return;
        }
        if (now == 0) {
            add(MDUpdateAction.DELETE, type);
            return;
        }
        Group entry = add(before == 0 ? MDUpdateAction.NEW : MDUpdateAction.CHANGE, type);
        if (type == MDEntryType.TRADE_VOLUME) {
            entry.setString(MDEntrySize.FIELD, instrument.quantity(now));
        } else {
            entry.setString(MDEntryPx.FIELD, instrument.price(now));
        }
    }

    void updatedAt(long micros) {
        message.setUtcTimeStamp(LastUpdateTime.FIELD, utc(micros), precision);
    }

    private static LocalDateTime utc(long micros) {
        return LocalDate.EPOCH.atStartOfDay().plus(micros, ChronoUnit.MICROS);
    }

    void markMissedTrades() {
        message.setInt(ApplQueueResolution.FIELD, ApplQueueResolution.QUEUE_FLUSHED);
    }

    boolean isEmpty() {
        return message.getGroupCount(NoMDEntries.FIELD) == 0;
    }

    Message message() {
        return message;
    }

    private Group add(char action, char type) {
        Group entry = new Group(NoMDEntries.FIELD, incremental ? MDUpdateAction.FIELD : MDEntryType.FIELD, ORDER);
        entry.setChar(MDEntryType.FIELD, type);
        if (incremental) {
            entry.setChar(MDUpdateAction.FIELD, action);
            entry.setString(Symbol.FIELD, instrument.symbol());
        }
        message.addGroupRef(entry);
        return entry;
    }
}
