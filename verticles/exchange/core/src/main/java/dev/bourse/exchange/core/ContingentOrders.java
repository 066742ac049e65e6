package dev.bourse.exchange.core;

import dev.bourse.exchange.order.OptionFields;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
import java.util.ArrayDeque;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The open orders that have options, by their number in {@link OrderRecords}. {@link Settlement} reports their events,
 * and {@link Contingencies} acts on them. Not thread-safe.
 */
final class ContingentOrders {
    private final OrderRecords records;
    private final Int2ObjectHashMap<ContingentOrder> byNumber = new Int2ObjectHashMap<>();
    private final ArrayDeque<ContingentOrder> unused = new ArrayDeque<>();
    /** Bracket orders with unprotected lots, in the order of their executions. They may have ended. */
    private final ArrayDeque<ContingentOrder> unprotected = new ArrayDeque<>();

    ContingentOrders(OrderRecords records) {
        this.records = records;
    }

    int count() {
        return byNumber.size();
    }

    /** Returns an open order that has options. */
    ContingentOrder get(int number) {
        return Objects.requireNonNull(byNumber.get(number));
    }

    void accepted(CoreInstrument instrument, int number, OptionFields options) {
        ContingentOrder order = add(instrument, number);
        order.options.set(options);
        if (options.isOco()) {
            instrument.triggers().awaitStop(order);
            instrument.triggers().repeatLastTrade(instrument.book);
        } else if (options.isTrailing()) {
            instrument.triggers().awaitBetter(order, instrument.book.lastPrice());
        }
    }

    void executed(int number, long lots) {
        ContingentOrder order = get(number);
        if (order.options.isBracket()) {
            if (order.unprotected == 0) {
                unprotected.add(order);
            }
            order.unprotected += lots;
        }
    }

    void replaced(CoreInstrument instrument, int number, long stopPrice) {
        ContingentOrder order = get(number);
        if (order.options.isOco()) {
            order.options.ocoLimitPrice = order.options.ocoLimitAt(stopPrice);
            order.options.ocoStopPrice = stopPrice;
            instrument.triggers().awaitStop(order);
        }
    }

    /** Removes the options that only apply until the stop price is reached. */
    void triggered(CoreInstrument instrument, int number) {
        ContingentOrder order = get(number);
        instrument.triggers().queueOf(order).remove(order);
        order.options.ocoStopPrice = 0;
        order.options.ocoLimitPrice = 0;
        order.options.trailingDistance = 0;
        order.options.trailingBps = 0;
    }

    void ended(CoreInstrument instrument, int number) {
        ContingentOrder order = Objects.requireNonNull(byNumber.remove(number));
        instrument.triggers().queueOf(order).remove(order);
        instrument.triggers().orders--;
        if (order.unprotected == 0) {
            unused.push(order);
        }
    }

    /** Returns the first bracket order with unprotected lots, or null. */
    @Nullable
    ContingentOrder firstUnprotected() {
        return unprotected.peek();
    }

    /** Assigns the lots of {@link #firstUnprotected} to an exit order. Do not use the bracket order afterwards. */
    void protectFirst(long exitId) {
        ContingentOrder order = unprotected.remove();
        order.unprotected = 0;
        order.exitId = exitId;
        if (records.find(order.id) < 0) {
            unused.push(order);
        }
    }

    void save(StateWriter out) {
        out.putLong(count());
        for (int number : byNumber.keySet().stream().sorted().toList()) {
            ContingentOrder order = get(number);
            out.putLong(number);
            order.options.build().save(out);
            out.putLong(order.exitId);
            if (order.isQueued()) {
                out.putLong(order.key);
            }
        }
    }

    /** Replaces the orders with saved ones. Their records and instruments must be loaded before. */
    void load(StateReader in, Instruments instruments) {
        byNumber.clear();
        int count = in.getInt("orders with options", 0, records.count());
        for (int i = 0; i < count; i++) {
            int number = in.getInt("number of an order", 0, records.end() - 1);
            CoreInstrument instrument = instruments.get(records.instrumentId(number));
            ContingentOrder order = add(instrument, number);
            order.options.set(OrderOptions.load(in));
            order.exitId = in.getLong();
            if (order.options.isOco() || order.options.isTrailing()) {
                instrument.triggers().queueOf(order).put(order, in.getLong());
            }
        }
    }

    private ContingentOrder add(CoreInstrument instrument, int number) {
        ContingentOrder order = unused.isEmpty() ? new ContingentOrder() : unused.pop();
        order.id = records.orderId(number);
        order.accountId = records.accountId(number);
        order.buy = records.isBuy(number);
        order.exitId = 0;
        byNumber.put(number, order);
        instrument.triggers().orders++;
        return order;
    }
}
