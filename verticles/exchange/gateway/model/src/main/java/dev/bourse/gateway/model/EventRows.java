package dev.bourse.gateway.model;

/** Stores events as {@link FlatRows}, and rebuilds the objects for each reader. Not thread-safe. */
abstract sealed class EventRows<T extends Sequenced> permits OrderEventRows, BalanceEventRows {
    static final int SEQUENCE = 0;
    static final int TIME = 1;
    /** The column with the account number in its lower half. A subclass may use the upper half. */
    static final int OWNER = 2;

    static final int DETAILS = 3;

    final FlatRows rows;

    EventRows(FlatRows rows) {
        this.rows = rows;
    }

    /** Stores an event, and returns its row. */
    abstract int add(T event);

    abstract T get(int row);

    void remove(int row) {
        rows.remove(row);
    }

    final long sequence(int row) {
        return rows.number(row, SEQUENCE);
    }

    final int account(int row) {
        return (int) rows.number(row, OWNER);
    }
}
