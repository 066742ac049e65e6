package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.order.MutableOptions;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The open orders that have options, by their number in {@link OrderRecords}. It follows the events of the books, and
 * changes no order itself. Not thread-safe.
 */
public final class ContingentOrders {
    private final OrderRecords records;
    private final Accounts accounts;
    private final ExitPositions exits;
    private final Int2ObjectHashMap<ContingentOrder> byNumber = new Int2ObjectHashMap<>();
    private final ArrayDeque<ContingentOrder> unused = new ArrayDeque<>();
    /** Bracket orders with unprotected lots, in the order of their executions. They may have ended. */
    private final ArrayDeque<ContingentOrder> unprotected = new ArrayDeque<>();

    /** The newest order of each connection, so that a cancel timer does not search all orders of its account. */
    private final Long2ObjectHashMap<ContingentOrder> byConnection = new Long2ObjectHashMap<>();

    public ContingentOrders(OrderRecords records, Accounts accounts, ExitPositions exits) {
        this.exits = exits;
        this.records = records;
        this.accounts = accounts;
    }

    public int count() {
        return byNumber.size();
    }

    /** Returns an open order that has options. */
    public ContingentOrder get(int number) {
        return Objects.requireNonNull(byNumber.get(number));
    }

    /** Returns whether an open order is a suspended exit. */
    public boolean isSuspended(int number) {
        return records.hasOptions(number) && get(number).suspended;
    }

    /** Returns whether an open order is reported as suspended: as an exit, or until its activation price. */
    public boolean isReportedSuspended(int number) {
        return isSuspended(number) || (records.hasOptions(number) && get(number).awaitsActivation());
    }

    /** Returns whether an open order is an exit. */
    public boolean isExit(int number) {
        return records.hasOptions(number) && get(number).exits != null;
    }

    /** Returns whether an open order may sell shares that its account does not have. */
    public boolean sellsShort(int number) {
        return records.hasOptions(number) && get(number).options.sellsShort();
    }

    /** Returns the start of a list with all orders of a connection, newest first. It may also have other orders. */
    public @Nullable ContingentOrder newestOf(int account, long connectionId) {
        return byConnection.get(connectionKey(account, connectionId));
    }

    /** Adds a new order, and lets it wait for its stop price or its trail. */
    public void accepted(CoreInstrument instrument, int number, OrderIntent intent) {
        ContingentOrder order = add(instrument, number);
        MutableOptions options = intent.options;
        order.options.set(options);
        order.suspended = intent.suspended;
        order.lots = intent.quantity;
        index(instrument, order);
        if (options.isOco()) {
            instrument.triggers().awaitStop(order);
            instrument.triggers().repeatLastTrade(instrument.book);
        } else if (order.trails()) {
            order.beginTrail(instrument, instrument.book.lastPrice());
        }
    }

    /**
     * Updates an order after an execution.
     *
     * @param opened the lots that are left after a fee in the base asset. Those of a bracket order become unprotected
     */
    public void executed(int number, long lots, long opened) {
        ContingentOrder order = get(number);
        setLots(order, order.lots - lots);
        if (order.options.isBracket() && opened > 0) {
            if (order.unprotected == 0) {
                unprotected.add(order);
            }
            order.unprotected += opened;
        }
    }

    /** Follows a change of the open lots and the stop price. */
    public void replaced(CoreInstrument instrument, int number, long lots, long stopPrice) {
        ContingentOrder order = get(number);
        setLots(order, lots);
        if (order.options.isOco()) {
            order.options.set(OrderField.OCO_LIMIT_PRICE, order.options.ocoLimitAt(stopPrice));
            order.options.set(OrderField.OCO_STOP_PRICE, stopPrice);
            instrument.triggers().awaitStop(order);
        }
    }

    private static void setLots(ContingentOrder order, long lots) {
        if (order.exits != null) {
            order.exits.setLots(order, lots);
        }
    }

    /** Converts the prices of an order to ticks that are finer by a factor. */
    public void refine(CoreInstrument instrument, int number, long factor) {
        ContingentOrder order = get(number);
        order.options.refine(factor);
        exits.converted(order);
        instrument.triggers().awaitActivation(order);
        if (order.options.isOco()) {
            instrument.triggers().awaitStop(order);
        } else if (order.trails() && order.key != Long.MIN_VALUE && factor != 1) {
            order.beginTrail(instrument, order.bestPrice() * factor);
        }
    }

    /**
     * Takes the options and the open lots after a corporate action.
     *
     * @param prices converts the best price that a trailing stop has seen
     */
    public void adjusted(
            CoreInstrument instrument, int number, MutableOptions options, long lots, LongUnaryOperator prices) {
        ContingentOrder order = get(number);
        order.options.set(options);
        setLots(order, lots);
        exits.converted(order);
        if (order.options.isOco()) {
            instrument.triggers().awaitStop(order);
        } else if (order.options.isTrailing() && order.key != Long.MIN_VALUE) {
            order.beginTrail(instrument, prices.applyAsLong(order.bestPrice()));
        }
    }

    /** Lets a trailing stop whose activation price was reached follow the trades from the last price on. */
    public void beginTrail(CoreInstrument instrument, ContingentOrder order) {
        endActivation(instrument, order);
        order.beginTrail(instrument, instrument.book.lastPrice());
    }

    /** Removes the options that only apply until the stop price is reached. */
    public void triggered(CoreInstrument instrument, int number) {
        ContingentOrder order = get(number);
        endWaiting(instrument, order);
        records.triggered(number);
        order.options.set(OrderField.OCO_STOP_PRICE, 0);
        order.options.set(OrderField.OCO_LIMIT_PRICE, 0);
        order.options.set(OrderField.TRAILING_DISTANCE, 0);
        order.options.set(OrderField.TRAILING_BPS, 0);
    }

    /** Removes an order from all queues and lists. */
    public void ended(CoreInstrument instrument, int number) {
        ContingentOrder order = Objects.requireNonNull(byNumber.remove(number));
        endWaiting(instrument, order);
        leaveConnection(order);
        exits.remove(order);
        instrument.triggers().orders--;
        instrument.triggers().shortBrackets -= order.isShortBracket() ? 1 : 0;
        if (order.unprotected == 0) {
            unused.push(order);
        }
    }

    /** Returns the first bracket order with unprotected lots, or null. */
    public @Nullable ContingentOrder firstUnprotected() {
        return unprotected.peek();
    }

    /** Assigns the lots of {@link #firstUnprotected} to an exit order. Do not use the bracket order afterwards. */
    public void protectFirst(long exitId) {
        ContingentOrder order = unprotected.remove();
        order.unprotected = 0;
        order.exitId = exitId;
        if (records.find(order.id) < 0) {
            unused.push(order);
        }
    }

    /** Saves or loads the options of all open orders. */
    public void transfer(Snapshot snapshot, Instruments instruments) {
        if (snapshot.isLoading()) {
            byNumber.clear();
            byConnection.clear();
            exits.clear();
        }
        List<Integer> numbers = byNumber.keySet().stream().sorted().toList();
        snapshot.objects("orders with options", numbers, int.class, number -> number, number -> number, number -> {
            CoreInstrument instrument = instruments.get(records.instrumentId(number));
            ContingentOrder order = snapshot.isLoading() ? add(instrument, number) : get(number);
            order.options.transfer(snapshot);
            order.exitId = snapshot.number("exit order", order.exitId);
            if (order.options.isExit()) {
                order.suspended = snapshot.flag("suspended", order.suspended);
            }
            if (order.trails()) {
                order.trail.transfer(snapshot);
            }
            if (order.options.isOco() || order.trails()) {
                long price = snapshot.number("awaited price", order.key);
                if (snapshot.isLoading()) {
                    instrument.triggers().queueOf(order).put(order, price);
                }
            }
        });
        if (snapshot.isLoading()) {
            byNumber.values().stream()
                    .sorted(Comparator.comparingLong(order -> order.id))
                    .forEach(order -> index(instruments.get(records.instrumentId(records.find(order.id))), order));
        }
    }

    /** Counts the newest order by its kind, and adds it to its position and its connection. */
    private void index(CoreInstrument instrument, ContingentOrder order) {
        instrument.triggers().awaitActivation(order);
        instrument.triggers().shortBrackets += order.isShortBracket() ? 1 : 0;
        if (order.options.isExit()) {
            exits.add(instrument, order);
        }
        if (order.options.isTrailing()) {
            instrument.triggers().trailingStops.incrementAndGet(order.accountId);
        }
        if (order.options.connectionId() != 0) {
            ContingentOrder older = byConnection.put(connectionKey(order), order);
            order.older = older;
            if (older != null) {
                older.newer = order;
            }
        }
    }

    private static void endActivation(CoreInstrument instrument, ContingentOrder order) {
        instrument.triggers().activationsOf(order).remove(order.activation);
        order.options.set(OrderField.ACTIVATION_PRICE, 0);
    }

    private static void endWaiting(CoreInstrument instrument, ContingentOrder order) {
        endActivation(instrument, order);
        instrument.triggers().queueOf(order).remove(order);
        if (order.options.isTrailing()) {
            instrument.triggers().trailingStops.decrementAndGet(order.accountId);
        }
    }

    private void leaveConnection(ContingentOrder order) {
        if (order.options.connectionId() == 0) {
            return;
        }
        ContingentOrder newer = order.newer;
        ContingentOrder older = order.older;
        if (older != null) {
            older.newer = newer;
        }
        if (newer != null) {
            newer.older = older;
        } else if (older != null) {
            byConnection.put(connectionKey(order), older);
        } else {
            byConnection.remove(connectionKey(order));
        }
        order.newer = null;
        order.older = null;
    }

    private long connectionKey(ContingentOrder order) {
        return connectionKey(accounts.find(order.accountId), order.options.connectionId());
    }

    /** The connection of a firm has orders of all its accounts. */
    private long connectionKey(int account, long connectionId) {
        int firm = accounts.firm(account);
        return connectionId * 0x9E37_79B9_7F4A_7C15L + (firm == Ledger.NONE ? account : firm);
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
