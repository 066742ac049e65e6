package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Money;

/** The index that the circuit breaker watches: the weighted mean of its members' ratios. Not thread-safe. */
public final class MarketIndex {
    private final Instruments instruments;

    private int members;
    private long weights;
    private long sum;

    /** Whether a member has traded since the last check. Always false between two commands. */
    private boolean moved;

    public MarketIndex(Instruments instruments) {
        this.instruments = instruments;
    }

    public int members() {
        return members;
    }

    /** Updates the index after a trade in one of its members. */
    public void traded(IndexMember member, long price) {
        sum -= member.weighted();
        member.traded(price);
        sum += member.weighted();
        moved = true;
    }

    /** Returns whether a member has traded since the last call. */
    public boolean takeMove() {
        boolean hasMoved = moved;
        moved = false;
        return hasMoved;
    }

    /** Returns the change since the previous close in basis points. */
    public int changeBps() {
        return members == 0
                ? 0
                : (int) ((sum - weights * IndexMember.UNCHANGED)
                        / (weights * (IndexMember.UNCHANGED / Money.FULL_BPS)));
    }

    /** Calculates the index again, after its members have changed other than by a trade. */
    public void addUp() {
        members = 0;
        weights = 0;
        sum = 0;
        for (int i = 0; i < instruments.count(); i++) {
            IndexMember member = instruments.at(i).indexMember;
            if (member != null) {
                members++;
                weights += member.weight;
                sum += member.weighted();
            }
        }
    }
}
