package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Tracks how much of its daily limit each API key has used: the value of its trades in the current UTC day, and of its
 * open orders. Open orders count, so that orders placed over many days cannot all trade on one day. A key has a record
 * only while it has used something. Values are in quote units. Not thread-safe.
 */
public final class KeyRisk {
    private static final long DAY_MICROS = 86_400_000_000L;

    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Capacities capacities;
    private final OrderRecords orders;

    private static final class Usage {
        int holder;
        int orders;
        long open;
        long traded;
    }

    /** The part of its key's daily limit that an open order uses. */
    private static final class Charge {
        long keyId;
        long open;

        /** The value of a lot, times the divisor. */
        long ofLot;

        int divisor = 1;
    }

    private final Long2ObjectHashMap<Usage> byKey = new Long2ObjectHashMap<>();
    private final Int2ObjectHashMap<Charge> byOrder = new Int2ObjectHashMap<>();
    private final ArrayDeque<Usage> unusedUsages = new ArrayDeque<>();
    private final ArrayDeque<Charge> unusedCharges = new ArrayDeque<>();
    /** The charge for the order of the current command. Its key is 0 if there is none. */
    private final Charge announced = new Charge();

    private long day;

    public KeyRisk(CoreTables tables) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.capacities = tables.capacities;
        this.orders = tables.orders;
    }

    /**
     * Returns how much of its daily limit a key has used, excluding the order {@code without}, which is -1 for none.
     */
    public long used(long keyId, int without) {
        passDay();
        Usage usage = byKey.get(keyId);
        if (usage == null) {
            return 0;
        }
        Charge charge = byOrder.get(without);
        long open = usage.open - (charge != null && charge.keyId == keyId ? charge.open : 0);
        return sum(usage.traded, open);
    }

    /** Notes the charge for the order that the book accepts or replaces next. Returns why there is no room for it. */
    public RejectReason announce(long keyId, int account, long value, long ofLot, int divisor) {
        RejectReason reason = byKey.containsKey(keyId)
                ? RejectReason.NULL_VAL
                : Shares.check(accounts, account, Ledger.KEYS, byKey.size(), capacities.accounts());
        announced.keyId = reason == RejectReason.NULL_VAL ? keyId : 0;
        announced.open = value;
        announced.ofLot = ofLot;
        announced.divisor = divisor;
        return reason;
    }

    /** Drops the announced charge, if the book has not taken the order. */
    public void withdraw() {
        announced.keyId = 0;
    }

    /** Gives a new order the announced charge, if there is one. */
    public void accepted(int order) {
        if (announced.keyId != 0) {
            charge(order);
        }
    }

    /** Gives a changed order the announced charge. Without one, its charge can only fall. */
    public void replaced(int order, long remaining, boolean byCore) {
        if (announced.keyId != 0 && !byCore) {
            ended(order);
            charge(order);
            return;
        }
        Charge charge = byOrder.isEmpty() ? null : byOrder.get(order);
        if (charge != null) {
            release(charge, Math.max(0, charge.open - valueOf(charge, remaining)));
        }
    }

    /** Converts the charge of an order after a split. */
    public void adjusted(int order, Adjustment adjustment, long remaining) {
        Charge charge = byOrder.get(order);
        if (charge != null && adjustment.isSplit()) {
            charge.ofLot = adjustment.priceUp(charge.ofLot);
            replaced(order, remaining, /* byCore= */ true);
        }
    }

    /** Moves the value of an execution from what the order's key has open to what it has traded. */
    public void traded(int order, long lots, long value) {
        Charge charge = byOrder.isEmpty() ? null : byOrder.get(order);
        if (charge != null) {
            passDay();
            long charged = valueOf(charge, lots);
            Usage usage = release(charge, Math.min(charge.open, charged));
            usage.traded = sum(usage.traded, orders.isBuy(order) ? value : Math.max(value, charged));
        }
    }

    /** Releases what is left of the charge of an order. */
    public void ended(int order) {
        Charge charge = byOrder.isEmpty() ? null : byOrder.remove(order);
        if (charge != null) {
            Usage usage = release(charge, charge.open);
            if (--usage.orders == 0 && usage.traded == 0) {
                byKey.remove(charge.keyId);
                recycle(usage);
            }
            unusedCharges.push(charge);
        }
    }

    /** Saves or loads what keys have used, and the charges of open orders. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            byKey.clear();
            byOrder.clear();
        }
        day = snapshot.number("day of the keys", day);
        snapshot.objects("keys", byKey.keySet().stream().sorted().toList(), long.class, id -> id, id -> id, id -> {
            Usage usage = byKey.computeIfAbsent(id.longValue(), added -> new Usage());
            usage.holder = snapshot.integer("holder of a key", usage.holder);
            usage.orders = snapshot.integer("orders of a key", usage.orders);
            usage.open = snapshot.number("open value of a key", usage.open);
            usage.traded = snapshot.number("traded value of a key", usage.traded);
        });
        snapshot.objects("charges", byOrder.keySet().stream().sorted().toList(), int.class, id -> id, id -> id, id -> {
            Charge charge = byOrder.computeIfAbsent(id.intValue(), added -> new Charge());
            charge.keyId = snapshot.number("key of an order", charge.keyId);
            charge.open = snapshot.number("open value of an order", charge.open);
            charge.ofLot = snapshot.number("value of a lot", charge.ofLot);
            charge.divisor = snapshot.integer("divisor of a lot", charge.divisor);
        });
    }

    private void charge(int order) {
        Usage usage = byKey.get(announced.keyId);
        if (usage == null) {
            usage = unusedUsages.isEmpty() ? new Usage() : unusedUsages.pop();
            usage.holder = accounts.holder(orders.account(order));
            accounts.ledger().add(usage.holder + Ledger.KEYS, 1);
            byKey.put(announced.keyId, usage);
        }
        usage.orders++;
        usage.open += announced.open;
        Charge charge = unusedCharges.isEmpty() ? new Charge() : unusedCharges.pop();
        charge.keyId = announced.keyId;
        charge.open = announced.open;
        charge.ofLot = announced.ofLot;
        charge.divisor = announced.divisor;
        byOrder.put(order, charge);
        withdraw();
    }

    private Usage release(Charge charge, long value) {
        Usage usage = Objects.requireNonNull(byKey.get(charge.keyId));
        charge.open -= value;
        usage.open -= value;
        assert charge.open >= 0 : "an order releases no more than its key was charged";
        return usage;
    }

    private void passDay() {
        long today = numbering.timestamp / DAY_MICROS;
        if (today != day) {
            day = today;
            for (Iterator<Usage> all = byKey.values().iterator(); all.hasNext(); ) {
                Usage usage = all.next();
                usage.traded = 0;
                if (usage.orders == 0) {
                    all.remove();
                    recycle(usage);
                }
            }
        }
    }

    private void recycle(Usage usage) {
        accounts.ledger().add(usage.holder + Ledger.KEYS, -1);
        unusedUsages.push(usage);
    }

    private static long valueOf(Charge charge, long lots) {
        long value = Money.multiply(charge.ofLot, lots);
        return value < 0 ? Money.MAX : Math.ceilDiv(value, charge.divisor);
    }

    private static long sum(long one, long other) {
        return one + Math.min(other, Money.MAX - one);
    }
}
