package dev.bourse.market.position;

import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The tax lots of one account in one instrument, first in, first out: the n-th share that came in belongs to the n-th
 * share that went out. In a short position the second half of such a pair is the purchase. Quantities and amounts are
 * in smallest units, and amounts include fees.
 *
 * <p>A correction changes its lot and forms the pairs again, as if the lot had always been right. That is possible
 * until the owner lets the oldest pairs {@link #settle}. After that, a correction is booked as the opposite of the
 * mistake, which gives the same sum of gains. Not thread-safe.
 */
public final class FifoLots {
    /** From this many open lots on, a trade is merged into the newest lot. From twice as many on, transfers are too. */
    public static final int MAX_OPEN = 250;

    private final LotQueue in = new LotQueue();
    private final LotQueue out = new LotQueue();
    private long quantity;
    private BigInteger settledGain = BigInteger.ZERO;

    /**
     * The part of a sale that belongs to one purchase or deposit.
     *
     * @param acquired time of the purchase, 0 if it is unknown
     * @param sold time of the sale
     * @param covered whether the purchase has covered a short sale, so that the gain arose with it
     */
    public record Sale(long acquired, long sold, long quantity, long cost, long proceeds, boolean covered) {
        /** The gain, negative for a loss. */
        public long gain() {
            return proceeds - cost;
        }
    }

    /**
     * A deposit or a withdrawal, with the data needed to correct it later.
     *
     * @param quantity negative for a withdrawal
     * @param cost what these shares have cost
     */
    public record Transfer(long id, long quantity, long cost) {}

    /**
     * The shares of a trade and its money.
     *
     * @param amount the value with the fee for a purchase, and without it for a sale
     */
    public record Terms(long quantity, long amount) {
        /** The terms of a trade with this value and fee. */
        public static Terms of(boolean buy, long quantity, long value, long fee) {
            return new Terms(quantity, buy ? value + fee : value - fee);
        }
    }

    /**
     * The fractional share that a split removes from the oldest lots. The cash for it arrives as {@link #income}.
     *
     * @param time the time of the oldest lot
     * @param parts its size in new shares, multiplied by the split ratio's number of old shares, negative for a short
     *     position
     * @param cost with the same sign
     */
    public record Fraction(long time, long parts, long cost) {}

    /** The held quantity, negative for a short position. */
    public long quantity() {
        return quantity;
    }

    /** What the held quantity has cost. For a short position it is the negated proceeds. */
    public BigInteger cost() {
        return in.openAmount().subtract(out.openAmount());
    }

    /** The sum of all gains and income. */
    public BigInteger gain() {
        BigInteger sum = settledGain;
        LotQueue bought = in.rewound();
        LotQueue sold = out.rewound();
        while (bought.open() > 0 && sold.open() > 0) {
            long part = Math.min(bought.left(), sold.left());
            if (!sold.current().transfer) {
                sum = sum.add(BigInteger.valueOf(sale(bought.current(), bought.used, sold.current(), sold.used, part)
                        .gain()));
            }
            bought.advance(part);
            sold.advance(part);
        }
        return sum;
    }

    /**
     * Adds a purchase or a sale.
     *
     * @param id the match id, which grows from trade to trade, or 0 if the trade cannot be amended
     */
    public void trade(boolean buy, long id, long time, Terms terms) {
        Lot lot = new Lot(id, time, terms.quantity, terms.amount);
        lot.shortSale = !buy && terms.quantity > quantity;
        add(buy ? in : out, lot);
    }

    /**
     * Adds a deposit with its cost. A negative quantity is a withdrawal, which takes the oldest lots without a gain.
     */
    public Transfer move(long id, long time, long change, long cost) {
        BigInteger before = change < 0 ? in.openAmount() : BigInteger.ZERO;
        Lot lot = new Lot(-id, time, Math.abs(change), change < 0 ? 0 : Math.min(cost, Lot.MAX_AMOUNT));
        lot.transfer = true;
        long paid = lot.amount;
        add(change < 0 ? out : in, lot);
        return new Transfer(id, change, change < 0 ? limited(before.subtract(in.openAmount())) : paid);
    }

    /** Amends a trade. The terms are 0 if it is cancelled. */
    public void amend(boolean buy, long id, long time, Terms before, Terms after) {
        LotQueue side = buy ? in : out;
        Lot lot = side.find(id);
        if (lot == null || lot.quantity < before.quantity) {
            other(side).lots.addFirst(new Lot(0, time, before.quantity, before.amount));
            side.lots.addFirst(new Lot(0, time, after.quantity, after.amount));
        } else {
            long amount = Lot.sum(lot.amount - before.amount, after.amount);
            change(side, lot, new Terms(lot.quantity - before.quantity + after.quantity, amount), before);
        }
        quantity += buy ? after.quantity - before.quantity : before.quantity - after.quantity;
        pairAgain();
    }

    /** Adds shares to a transfer or removes them, at its cost for each share. */
    public void correct(Transfer original, long time, long change) {
        LotQueue side = change > 0 ? in : out;
        long rest = Math.abs(change) - takeBack(other(side), original, time, Math.abs(change));
        Lot own = side.find(-original.id);
        long cost = 0;
        if (change > 0 && own != null && own.quantity > 0) {
            cost = Lot.share(own.amount, rest, own.quantity);
        } else if (change > 0 && original.quantity > 0) {
            cost = Lot.share(original.cost, rest, original.quantity);
        }
        if (own != null) {
            Terms grown = new Terms(own.quantity + rest, Lot.sum(own.amount, cost));
            change(side, own, grown, grown);
        } else if (rest > 0) {
            // If a transfer's lot is gone, it was older than all remaining lots.
            boolean grows = Long.signum(change) == Long.signum(original.quantity);
            side.lots.add(grows ? 0 : side.lots.size(), new Lot(-original.id, time, rest, cost));
        }
        quantity += change;
        pairAgain();
    }

    /** Adds a dividend or the money for a fraction to the gains. It is negative if a short position pays it. */
    public void income(long amount) {
        settledGain = settledGain.add(BigInteger.valueOf(amount));
    }

    /**
     * Converts the open lots into new shares. Each keeps its time and its cost, and the position is rounded towards
     * zero. All pairs are settled before.
     */
    public Optional<Fraction> split(long newShares, long oldShares, Consumer<Sale> sales) {
        settle(0, sales);
        LotQueue side = quantity < 0 ? out : in;
        for (Lot lot : side.lots) {
            lot.amount = lot.amount(lot.settled, lot.quantity);
            lot.quantity -= lot.settled;
            lot.settled = 0;
        }
        int sign = Long.signum(quantity);
        long parts = Math.abs(quantity) % oldShares * newShares % oldShares;
        long time = side.lots.isEmpty() ? 0 : side.lots.getFirst().time;
        long cost = cutOff(side, parts, newShares);
        quantity = sign * convert(side, newShares, oldShares);
        pairAgain();
        income(-sign * cost);
        return parts == 0 ? Optional.empty() : Optional.of(new Fraction(time, sign * parts, sign * cost));
    }

    /** Makes the oldest pairs final and forgets their lots, until at most {@code keep} closed lots are left. */
    public void settle(int keep, Consumer<Sale> sales) {
        while (in.next + out.next > keep) {
            if (in.removeSettled() || out.removeSettled()) {
                continue;
            }
            Lot bought = in.lots.getFirst();
            Lot sold = out.lots.getFirst();
            long part = Math.min(bought.quantity - bought.settled, sold.quantity - sold.settled);
            if (!sold.transfer) {
                Sale sale = sale(bought, bought.settled, sold, sold.settled, part);
                income(sale.gain());
                sales.accept(sale);
            }
            bought.settled += part;
            sold.settled += part;
        }
    }

    /** Starts with shares and a gain whose history is not known. Both have the sign of {@link #cost}. */
    public void begin(long held, BigInteger cost, BigInteger gain) {
        trade(held > 0, 0, 0, new Terms(Math.abs(held), limited(held < 0 ? cost.negate() : cost)));
        settledGain = gain;
    }

    /** Saves or loads the lots. */
    public void transfer(Snapshot snapshot) {
        quantity = snapshot.number("held quantity", quantity);
        settledGain = snapshot.value("settled gain", settledGain);
        in.transfer(snapshot);
        out.transfer(snapshot);
        if (snapshot.isLoading()) {
            pairAgain();
        }
    }

    private void add(LotQueue side, Lot lot) {
        quantity += side.equals(in) ? lot.quantity : -lot.quantity;
        int open = side.open();
        if (open >= 2 * MAX_OPEN || (open >= MAX_OPEN && !lot.transfer && !side.lots.getLast().transfer)) {
            side.lots.getLast().join(lot);
        } else {
            side.add(lot);
            pair();
        }
    }

    /** Removes up to {@code wanted} of a transfer's shares from one side, and returns how many were removed. */
    private long takeBack(LotQueue side, Transfer original, long time, long wanted) {
        Terms whole = new Terms(Math.abs(original.quantity), original.cost);
        Lot lot = side.find(-original.id);
        if (lot != null) {
            long part = Math.min(wanted, lot.quantity);
            change(side, lot, new Terms(lot.quantity - part, lot.amount(part, lot.quantity)), whole);
            return part;
        }
        if (side.equals(in) != (original.quantity > 0)) {
            return 0;
        }
        long part = Math.min(wanted, whole.quantity);
        other(side).lots.addFirst(new Lot(0, time, part, Lot.share(whole.amount, part, whole.quantity)));
        return part;
    }

    /** Amends a lot. Settled shares that it no longer contains are booked back at the price of {@code old}. */
    private void change(LotQueue side, Lot lot, Terms terms, Terms old) {
        long booked = lot.amount(0, lot.settled);
        long lost = Math.max(0, lot.settled - terms.quantity);
        long returned = Lot.share(old.amount, lost, old.quantity);
        lot.quantity = terms.quantity;
        lot.amount = terms.amount;
        lot.settled -= lost;
        if (lost > 0) {
            other(side).lots.addFirst(new Lot(0, lot.time, lost, returned));
        }
        long more = lot.amount(0, lot.settled) + returned - booked;
        if (side.equals(in)) {
            income(-more);
        } else if (!lot.transfer) {
            income(more);
        }
    }

    /**
     * Removes the cost of a fractional share from the oldest lots and returns it. An old share has {@code newShares}
     * parts.
     */
    private static long cutOff(LotQueue side, long parts, long newShares) {
        long cost = 0;
        BigInteger left = BigInteger.valueOf(parts);
        for (Lot lot : side.lots) {
            BigInteger size = BigInteger.valueOf(lot.quantity).multiply(BigInteger.valueOf(newShares));
            BigInteger part = left.min(size);
            long taken = part.signum() == 0 ? 0 : Lot.share(lot.amount, part, size);
            lot.amount -= taken;
            cost = Lot.sum(cost, taken);
            left = left.subtract(part);
        }
        return cost;
    }

    /**
     * Counts whole new shares, starting at the newest lot. A lot that yields no whole share passes its cost to the
     * previous lot.
     */
    private static long convert(LotQueue side, long newShares, long oldShares) {
        long before = 0;
        long after = 0;
        long carried = 0;
        for (Lot lot : side.lots.reversed()) {
            before += lot.quantity;
            lot.quantity = Lot.share(before, newShares, oldShares) - after;
            after += lot.quantity;
            carried = Lot.sum(carried, lot.amount);
            lot.amount = lot.quantity == 0 ? 0 : carried;
            carried -= lot.amount;
        }
        side.lots.removeIf(lot -> lot.quantity == 0);
        return after;
    }

    private void pairAgain() {
        in.rewind();
        out.rewind();
        pair();
    }

    private void pair() {
        while (in.open() > 0 && out.open() > 0) {
            long part = Math.min(in.left(), out.left());
            in.advance(part);
            out.advance(part);
        }
    }

    private LotQueue other(LotQueue side) {
        return side.equals(in) ? out : in;
    }

    private static Sale sale(Lot bought, long boughtBefore, Lot sold, long soldBefore, long part) {
        return new Sale(
                bought.time,
                sold.time,
                part,
                bought.amount(boughtBefore, boughtBefore + part),
                sold.amount(soldBefore, soldBefore + part),
                sold.shortSale && bought.time > sold.time);
    }

    private static long limited(BigInteger amount) {
        return Lot.share(1, amount, BigInteger.ONE);
    }
}
