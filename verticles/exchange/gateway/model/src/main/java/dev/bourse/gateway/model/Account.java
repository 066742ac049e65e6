package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.market.position.FifoLots;
import dev.bourse.market.snapshot.Snapshot;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An account with its balances, positions, orders and events. A firm has one too, with its limits and with the orders
 * and events of all its accounts. Not thread-safe.
 */
public final class Account {
    private final int id;
    final ReadModel model;
    final TreeMap<Integer, Balance> balances = new TreeMap<>();
    final TreeMap<Integer, Position> positions = new TreeMap<>();
    /** By asset number. */
    private final TreeMap<Integer, FifoLots> taxLots = new TreeMap<>();

    /** The two indexes find the entries of {@link #balances} and {@link #positions} without boxing. */
    private final Int2ObjectHashMap<Balance> balanceIndex = new Int2ObjectHashMap<>();

    private final Int2ObjectHashMap<Position> positionIndex = new Int2ObjectHashMap<>();
    private final SortedIds open = new SortedIds();
    /** Open and ended orders. */
    final SortedIds orders = new SortedIds();
    /** The output number of the latest mass cancel, by {@link #massCancelKey}. */
    final TreeMap<Integer, Long> massCancels = new TreeMap<>();

    final EventRing<AccountEvent> events;
    final EventRing<BalanceEvent> balanceEvents;
    Kyc kyc = Kyc.NONE;
    boolean killed;
    Limits operatorLimits = Limits.NONE;
    Limits firmLimits = Limits.NONE;
    boolean closed;

    @Nullable
    Account firm;

    boolean isFirm;
    boolean block;
    String name = "";
    long kycMicros;
    long kycChange;
    boolean frozen;
    /** Number of the newest event that was deleted, 0 if all are stored. */
    long forgotten;
    /** The same for the events of balances, which have a history of their own. */
    long forgottenBalances;
    /** The history up to this output is unknown. Only the resulting state is known. */
    long since;

    private long lastLiquidation;

    Account(int id, ReadModel model) {
        this.model = model;
        this.id = id;
        events = new EventRing<>(model.history.eventRows);
        balanceEvents = new EventRing<>(model.history.balanceRows);
    }

    public int id() {
        return id;
    }

    /** The number of the account's firm, 0 if it has none. */
    public int firm() {
        return firm == null ? 0 : firm.id;
    }

    /** The number of the account's firm, or its own if it has none. */
    public int holder() {
        return firm == null ? id : firm.id;
    }

    /** Whether this stands for all accounts of a firm. */
    public boolean isFirm() {
        return isFirm;
    }

    /** Whether the account allocates its trades to others. */
    public boolean isBlock() {
        return block;
    }

    /** The name of a firm or of one of its accounts, otherwise empty. */
    public String name() {
        return name;
    }

    public Kyc kyc() {
        return kyc;
    }

    /** When the verification state was set, in microseconds since 1970 UTC. */
    public long kycMicros() {
        return kycMicros;
    }

    /** The number of the output that last set the verification state. It identifies a pending check. */
    public long kycChange() {
        return kycChange;
    }

    /** Returns true if the withdrawals of this very account or firm are frozen. */
    public boolean isFrozen() {
        return frozen;
    }

    public boolean isKilled() {
        return killed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Whether all buys or all sells of the account or its firm in an instrument were cancelled after an output. */
    public boolean massCancelledAfter(long sequence, ListedInstrument instrument, boolean buy) {
        return massCancelledAfter(sequence, instrument.id(), Sides.BOTH)
                || massCancelledAfter(sequence, instrument.id(), buy ? Sides.BUY : Sides.SELL)
                || (firm != null && firm.massCancelledAfter(sequence, instrument, buy));
    }

    private boolean massCancelledAfter(long sequence, int instrument, Sides sides) {
        return massCancels.getOrDefault(massCancelKey(0, sides), 0L) > sequence
                || massCancels.getOrDefault(massCancelKey(instrument, sides), 0L) > sequence;
    }

    /** @param instrument 0 for all */
    static int massCancelKey(int instrument, Sides sides) {
        return (sides.value() << Short.SIZE) | instrument;
    }

    /** The limits that the operator has set for all orders of the account. */
    public Limits operatorLimits() {
        return operatorLimits;
    }

    /** The limits that the account's firm has set. */
    public Limits firmLimits() {
        return firmLimits;
    }

    void setLimits(boolean ofFirm, Limits limits) {
        firmLimits = ofFirm ? limits : firmLimits;
        operatorLimits = ofFirm ? operatorLimits : limits;
    }

    /** Balances by asset number. */
    public Map<Integer, Balance> balances() {
        return Collections.unmodifiableMap(balances);
    }

    /** Positions by instrument number. */
    public Map<Integer, Position> positions() {
        return Collections.unmodifiableMap(positions);
    }

    /** Open orders with an id above {@code afterId}, oldest first. */
    public Collection<Order> openOrders(long afterId) {
        return new AbstractCollection<>() {
            @Override
            public Iterator<Order> iterator() {
                return open.after(afterId)
                        .mapToObj(each -> model.orderOf(each).share())
                        .iterator();
            }

            @Override
            public int size() {
                return afterId == 0 ? open.size() : (int) open.after(afterId).count();
            }
        };
    }

    /** Stored orders with an id above {@code afterId}, open or ended, oldest first. */
    public Stream<Order> orders(long afterId) {
        return orders.after(afterId)
                .mapToObj(each -> model.history.orderRows.find(each).orElseThrow());
    }

    /** The newest stored orders, open or ended, oldest first. */
    public Stream<Order> newestOrders(int count) {
        return orders(orders.before(count));
    }

    /** The account's order with the given id, if it is stored. */
    public Optional<Order> order(long orderId) {
        return stores(orderId) ? model.history.orderRows.find(orderId) : Optional.empty();
    }

    boolean stores(long orderId) {
        return orders.contains(orderId);
    }

    /** The newest order with the given client order id, if it is stored. */
    public Optional<Order> orderOfClient(String clientOrderId) {
        return model.history.byClientOrderId.find(id, clientOrderId);
    }

    /** The stored events, oldest first. */
    public EventRing<AccountEvent> events() {
        return events;
    }

    /** The newest stored events, oldest first. The list is a view, which is valid until the model changes. */
    public List<AccountEvent> newestEvents(int count) {
        return events.newest(count);
    }

    /** The number of the newest event that was deleted, 0 if all are stored. */
    public long forgotten() {
        return forgotten;
    }

    /** The same for a reader that may also want the events of balances. */
    public long forgotten(boolean withBalances) {
        return withBalances ? Math.max(forgotten, forgottenBalances) : forgotten;
    }

    /**
     * The number of the output after which the account's history is complete, 0 if it is complete from the start.
     * Balances and open orders are always complete.
     */
    public long since() {
        return since;
    }

    /** The number of the output that has placed the latest liquidation order of the account or firm, or 0. */
    public long lastLiquidation() {
        return lastLiquidation;
    }

    void liquidated(long sequence) {
        lastLiquidation = sequence;
        if (firm != null) {
            firm.liquidated(sequence);
        }
    }

    /** The balance of an asset, zeros if the account has none. */
    public Balance balance(Asset asset) {
        return balances.getOrDefault(asset.id(), new Balance());
    }

    /** The position in an instrument, zeros if the account has none. */
    public Position position(ListedInstrument instrument) {
        Position known = positions.get(instrument.id());
        return known != null
                ? known
                : new Position(
                        this, instrument, taxLots.getOrDefault(instrument.base().id(), new FifoLots()));
    }

    /** The positions that the account has in the instruments of an asset. */
    List<Position> positionsIn(Asset base) {
        return model.instrumentsOf(base).stream()
                .filter(instrument -> positions.containsKey(instrument.id()))
                .map(this::position)
                .toList();
    }

    /** The balance of an asset, for a caller that will change it. */
    Balance balanceOf(Asset asset) {
        Balance balance = balanceIndex.get(asset.id());
        if (balance == null) {
            balance = balances.computeIfAbsent(asset.id(), added -> new Balance());
            balanceIndex.put(asset.id(), balance);
        }
        model.balanceChanges.touch(this, asset, balance);
        return balance;
    }

    /** The position in an instrument, for a caller that will change it. */
    Position positionOf(ListedInstrument instrument) {
        Position position = positionIndex.get(instrument.id());
        if (position == null) {
            position = positions.computeIfAbsent(instrument.id(), added -> newPosition(instrument));
            positionIndex.put(instrument.id(), position);
        }
        return position;
    }

    private Position newPosition(ListedInstrument instrument) {
        return new Position(
                this, instrument, taxLots.computeIfAbsent(instrument.base().id(), id -> new FifoLots()));
    }

    /** Updates the position after the balance of its base asset has changed for an unknown reason. */
    void found(ListedInstrument instrument, long unitsBefore) {
        long units = balance(instrument.base()).total();
        if (units != unitsBefore && model.isFull()) {
            positionOf(instrument).found(units);
        }
    }

    void add(Order order) {
        open.add(order.id());
        orders.add(order.id());
        if (firm != null) {
            firm.add(order);
        }
    }

    void end(Order order) {
        open.remove(order.id());
        if (firm != null) {
            firm.end(order);
        }
    }

    void delete(long orderId) {
        orders.remove(orderId);
        if (firm != null) {
            firm.delete(orderId);
        }
    }

    void storeEvent(int row) {
        events.add(row);
        if (firm != null) {
            firm.storeEvent(row);
        }
    }

    void storeBalances(int row) {
        balanceEvents.add(row);
        if (firm != null) {
            firm.storeBalances(row);
        }
    }

    void forgetOldestEvent() {
        forgotten = events.removeFirst();
        if (firm != null) {
            firm.forgetOldestEvent();
        }
    }

    void forgetOldestBalances() {
        forgottenBalances = balanceEvents.removeFirst();
        if (firm != null) {
            firm.forgetOldestBalances();
        }
    }

    /** Forgets what {@link MemberState} has loaded, once the history has removed the orders. */
    void clear() {
        open.clear();
        orders.clear();
        balances.clear();
        balanceIndex.clear();
    }

    /** Saves or loads what order entry needs for a member, except for orders. */
    void transferMemberState(Snapshot snapshot) {
        forgotten = snapshot.number("forgotten", forgotten);
        lastLiquidation = snapshot.number("last liquidation", lastLiquidation);
        transferBalances(snapshot);
    }

    private void transferBalances(Snapshot snapshot) {
        snapshot.objects("balances", balances, int.class, _ -> new Balance(), balance -> balance.transfer(snapshot));
    }

    /** Saves or loads everything except orders, events and the firm, which the model adds again. */
    void transfer(Snapshot snapshot, boolean full) {
        kyc = snapshot.value("kyc", kyc);
        kycMicros = snapshot.number("kyc micros", kycMicros);
        kycChange = snapshot.number("kyc change", kycChange);
        frozen = snapshot.flag("frozen", frozen);
        killed = snapshot.flag("killed", killed);
        closed = snapshot.flag("closed", closed);
        operatorLimits = snapshot.value("limits of the operator", operatorLimits);
        firmLimits = snapshot.value("limits of the firm", firmLimits);
        if (!full) {
            return;
        }
        forgotten = snapshot.number("forgotten", forgotten);
        forgottenBalances = snapshot.number("forgotten balances", forgottenBalances);
        lastLiquidation = snapshot.number("last liquidation", lastLiquidation);
        since = snapshot.number("since", since);
        snapshot.values("mass cancels", massCancels, int.class, long.class);
        transferBalances(snapshot);
        snapshot.objects("tax lots", taxLots, int.class, asset -> new FifoLots(), lots -> lots.transfer(snapshot));
        snapshot.objects(
                "positions",
                positions,
                int.class,
                id -> newPosition(model.instrument(id).orElseThrow()),
                position -> position.transfer(snapshot));
    }
}
