package dev.bourse.exchange.order;

/** The parts of an order id. Its high bits count the accepted orders, and so identify an order by themselves. */
public final class OrderIds {
    /** The low bits, which say where the core stores the order. */
    public static final int RECORD_BITS = 24;

    /** The highest serial number. */
    public static final long MAX_SERIAL = Long.MAX_VALUE >> RECORD_BITS;

    private OrderIds() {}

    /** The serial number of an order, for protocols whose ids have fewer than 63 bits. */
    public static long serial(long orderId) {
        return orderId >> RECORD_BITS;
    }

    /** The lowest id that the order with a serial number can have. */
    public static long lowest(long serial) {
        return serial << RECORD_BITS;
    }
}
