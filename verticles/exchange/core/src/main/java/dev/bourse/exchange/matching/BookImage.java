package dev.bourse.exchange.matching;

import dev.bourse.market.snapshot.Snapshot;

/** The state of a book without its orders, as a reusable object. A snapshot contains it before the orders. */
public final class BookImage {
    /** The trading phase. */
    public Phase phase = Phase.CONTINUOUS;
    /** The opening or closing auction that is being prolonged by a halt or another auction, otherwise CONTINUOUS. */
    public Phase prolonged = Phase.CONTINUOUS;
    /** The id of the first order that belongs to the next trading day, or 0 if none does. */
    public long firstOfNextDay;

    /** Decides which of the orders at one price trade. */
    public MatchingPolicy policy = MatchingPolicy.PRICE_TIME;
    /** The book's time in microseconds, or {@link Long#MIN_VALUE} before the first {@link OrderBook#advanceTo}. */
    public long now;
    /** The price of the last trade, or {@link OrderBook#NO_PRICE}. */
    public long lastPrice;
    /** The centre of the price band, or {@link OrderBook#NO_PRICE}. */
    public long referencePrice;
    /** The price of the last trade, or the reference price if that was set later, or {@link OrderBook#NO_PRICE}. */
    public long marketPrice;
    /** Half width of the price collar in basis points, 0 for no collar. */
    public int collarBps;
    /** Half width of the price band in basis points, 0 for no band. */
    public int bandBps;
    /** Whether the next trade outside the band starts an auction. */
    public boolean interrupts;
    /** Lowest price traded since stop orders were last triggered, or {@link Long#MAX_VALUE} for none. */
    public long tradedLow;
    /** Highest price traded since stop orders were last triggered, or {@link Long#MIN_VALUE} for none. */
    public long tradedHigh;

    /** The prices that the exchange allows. */
    public TickTable grid = TickTable.EVERY_TICK;

    /** Saves or loads all fields but the time, which the owner of the book has. */
    public void transfer(Snapshot snapshot) {
        phase = Phase.of(snapshot.integer("phase", phase.code(), 0, Phase.values().length - 1));
        policy = MatchingPolicy.of(
                snapshot.integer("matching policy", policy.code(), 0, MatchingPolicy.values().length - 1));
        lastPrice = snapshot.number("last price", lastPrice);
        referencePrice = snapshot.number("reference price", referencePrice);
        marketPrice = snapshot.number("market price", marketPrice);
        collarBps = snapshot.count("collar bps", collarBps);
        bandBps = snapshot.count("band bps", bandBps);
        interrupts = snapshot.flag("interrupts", interrupts);
        tradedLow = snapshot.number("traded low", tradedLow);
        tradedHigh = snapshot.number("traded high", tradedHigh);
        grid = snapshot.value("tick table", grid);
        prolonged = Phase.of(snapshot.integer("prolonged auction", prolonged.code(), 0, Phase.values().length - 1));
        firstOfNextDay = snapshot.number("first order of the next day", firstOfNextDay);
    }
}
