package dev.bourse.exchange.matching;

/** A view of an order in a store. Fields are read on demand, so unused fields cost nothing. */
final class StoredOrder implements OrderView {
    private final int bookId;
    private final OrderStore store;
    private int order;
    private long price;
    private long remaining;

    StoredOrder(int bookId, OrderStore store) {
        this.bookId = bookId;
        this.store = store;
    }

    /** Sets the order, which must not be released before the event is over. */
    StoredOrder set(int newOrder, long newPrice, long newRemaining) {
        order = newOrder;
        price = newPrice;
        remaining = newRemaining;
        return this;
    }

    @Override
    public int bookId() {
        return bookId;
    }

    @Override
    public long orderId() {
        return store.records[order + OrderStore.ID];
    }

    @Override
    public long accountId() {
        return store.records[order + OrderStore.ACCOUNT];
    }

    @Override
    public int user() {
        return store.user(order);
    }

    @Override
    public Side side() {
        return store.side(order);
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public long remaining() {
        return remaining;
    }
}
