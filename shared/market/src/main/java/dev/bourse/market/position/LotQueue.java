package dev.bourse.market.position;

import dev.bourse.market.snapshot.Snapshot;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lots of one direction, oldest first, with a cursor. The lots before it are closed by the other direction, and the
 * others are open. Not thread-safe.
 */
final class LotQueue {
    final List<Lot> lots = new ArrayList<>();
    /** The index of the first open lot, which is also the number of the closed ones. */
    int next;
    /** The closed part of that lot. */
    long used;

    int open() {
        return lots.size() - next;
    }

    Lot current() {
        return lots.get(next);
    }

    long left() {
        return current().quantity - used;
    }

    void add(Lot lot) {
        lots.add(lot);
        advance(0);
    }

    /** Closes a part of the first open lot, and moves the cursor past the lots that are used up. */
    void advance(long quantity) {
        used += quantity;
        while (open() > 0 && left() == 0) {
            next++;
            used = open() > 0 ? current().settled : 0;
        }
    }

    /** Reopens all shares that are not settled. */
    void rewind() {
        next = 0;
        used = lots.isEmpty() ? 0 : current().settled;
        advance(0);
    }

    /** Removes the oldest lot if all of it is settled. */
    boolean removeSettled() {
        if (next == 0 || lots.getFirst().settled < lots.getFirst().quantity) {
            return false;
        }
        lots.removeFirst();
        next--;
        return true;
    }

    @Nullable
    Lot find(long id) {
        return lots.stream()
                .filter(lot -> lot.first <= id && id <= lot.last)
                .findFirst()
                .orElse(null);
    }

    BigInteger openAmount() {
        BigInteger sum = BigInteger.ZERO;
        for (int i = next; i < lots.size(); i++) {
            Lot lot = lots.get(i);
            sum = sum.add(BigInteger.valueOf(lot.amount(i == next ? used : lot.settled, lot.quantity)));
        }
        return sum;
    }

    /** The same lots with a cursor of their own, which is at the start. */
    LotQueue rewound() {
        LotQueue copy = new LotQueue();
        copy.lots.addAll(lots);
        copy.rewind();
        return copy;
    }

    void transfer(Snapshot snapshot) {
        int count = snapshot.count("lots", lots.size());
        for (int i = 0; i < count; i++) {
            if (snapshot.isLoading()) {
                lots.add(new Lot(0, 0, 0, 0));
            }
            lots.get(i).transfer(snapshot);
        }
    }
}
