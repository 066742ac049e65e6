package dev.bourse.reporting.model;

/** An order as its row in the reports has it. Prices are in ticks, quantities in lots. Not thread-safe. */
public final class ReportedOrder {
    /** Time of arrival, which is part of the row's key. */
    public final long created;

    /** Order id. */
    public final long id;

    /** Account and instrument. */
    public final int account;

    /** Instrument. */
    public final int instrument;

    /** Buy or sell. */
    public final boolean buy;

    /** Type, such as {@code limit}. */
    public String type = "limit";

    /** Limit, 0 for none. */
    public long price;

    /** The latest stop price, 0 for none. */
    public long stopPrice;

    /** Time in force, such as {@code gtc}. */
    public String timeInForce = "";

    /** Total quantity. */
    public long quantity;

    /** Traded quantity. */
    public long filled;

    /** Traded value in the quote asset, without fees. */
    public long value;

    /** Best bid at arrival, 0 for none. */
    public long bid;

    /** Best ask at arrival, 0 for none. */
    public long ask;

    /** Whether the order is in the book. */
    public boolean resting;

    /** Time of the end, 0 for an open order. */
    public long ended;

    /** Why the order ended, empty for an open order. */
    public String reason = "";

    /** The output that accepted the order. */
    public long accepted;
    /** The last output that changed it. */
    public long changed;

    /** Creates an open order without a limit. */
    public ReportedOrder(long created, long id, int account, int instrument, boolean buy) {
        this.created = created;
        this.id = id;
        this.account = account;
        this.instrument = instrument;
        this.buy = buy;
    }

    ReportedOrder copy() {
        ReportedOrder copy = new ReportedOrder(created, id, account, instrument, buy);
        copy.change(price, stopPrice, quantity);
        copy.end(ended, reason);
        copy.type = type;
        copy.timeInForce = timeInForce;
        copy.filled = filled;
        copy.value = value;
        copy.bid = bid;
        copy.ask = ask;
        copy.resting = resting;
        copy.accepted = accepted;
        copy.changed = changed;
        return copy;
    }

    /** A triggered order arrives with the stop price 0. The report keeps the stop price that was reached. */
    void change(long newPrice, long newStopPrice, long newQuantity) {
        price = newPrice;
        stopPrice = newStopPrice == 0 ? stopPrice : newStopPrice;
        quantity = newQuantity;
    }

    void end(long time, String why) {
        ended = time;
        reason = why;
    }

    void write(Rows rows) {
        rows.put(created).put(id).put(account).put(instrument).put(buy).put(type);
        rows.put(price).put(quantity).put(filled).put(value).put(bid).put(ask);
        rows.put(resting).put(ended).put(reason).put(stopPrice).put(timeInForce);
        rows.put(accepted).put(changed);
    }
}
