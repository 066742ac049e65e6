package dev.bourse.exchange.state;

import dev.bourse.market.snapshot.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The latest amendment of each side of the trades that were cancelled or corrected. The core has this table, and a
 * reader that adds each amendment gets an identical copy. Not thread-safe.
 */
public final class AmendedTrades {
    /** Maximum number of trades. A further one replaces the oldest. */
    public static final int MAX_TRADES = 10_000;

    private final TreeMap<Long, TradeAmendment> ofBuyers = new TreeMap<>();
    private final TreeMap<Long, TradeAmendment> ofSellers = new TreeMap<>();

    /** Creates an empty table. */
    public AmendedTrades() {}

    /** Returns the latest amendment of one side of a match. */
    public Optional<TradeAmendment> find(long match, boolean buy) {
        return Optional.ofNullable((buy ? ofBuyers : ofSellers).get(match));
    }

    /** Returns the terms that one side of a trade has now. */
    public ExchangeTrade.Terms terms(ExchangeTrade trade, boolean buy) {
        return find(trade.match(), buy)
                .map(TradeAmendment::terms)
                .orElse((buy ? trade.buyer() : trade.seller()).terms());
    }

    /** Returns the entry that an amendment of a match would push out. */
    public Optional<TradeAmendment> replacedBy(long match) {
        return ofBuyers.size() < MAX_TRADES || ofBuyers.containsKey(match)
                ? Optional.empty()
                : Optional.of(ofBuyers.firstEntry().getValue());
    }

    /** Adds an amendment, in place of an earlier one of its side. */
    public void add(TradeAmendment amendment) {
        TreeMap<Long, TradeAmendment> side = amendment.buy() ? ofBuyers : ofSellers;
        if (side.size() == MAX_TRADES && !side.containsKey(amendment.match())) {
            side.pollFirstEntry();
        }
        side.put(amendment.match(), amendment);
    }

    /** Returns all amendments. */
    public List<TradeAmendment> list() {
        return Stream.concat(ofBuyers.values().stream(), ofSellers.values().stream())
                .toList();
    }

    /** Saves or loads the table. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            ofBuyers.clear();
            ofSellers.clear();
        }
        snapshot.values("amended trades", list(), TradeAmendment.class, this::add);
    }
}
