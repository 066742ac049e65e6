package dev.bourse.crashtest.truth;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The truth about one account. Times are microseconds on the wall clock, as in a transcript.
 *
 * @param symbols all instruments of the market
 * @param moments the account at the start, after each command that changed it, at each new high of a loss, and now
 * @param orders the program's orders that the core has accepted, oldest first
 */
public record AccountHistory(Set<String> symbols, List<Moment> moments, List<TrueOrder> orders) {
    /**
     * The account between two commands of the core.
     *
     * @param events what the command has done to the account's orders
     * @param exposures of the instruments in which it has had an order
     */
    public record Moment(long micros, List<TrueEvent> events, List<Exposure> exposures) {}

    /** What has happened to an order, such as {@code filled: 10 at 99.5}. */
    public record TrueEvent(TrueOrder order, Encounter encounter, String text) {}

    /** Whether an event came from meeting another order of the program. */
    public enum Encounter {
        NONE,
        SELF_TRADE,
        /** The exchange has cancelled the order to prevent a self-trade. */
        PREVENTED
    }

    /** The types of order that the rules tell apart. */
    public enum TrueType {
        MARKET,
        LIMIT,
        /** It limits a loss, also as a part of a one-cancels-other order. */
        STOP
    }

    /**
     * An order as the core knows it.
     *
     * @param micros when it was accepted
     * @param dialectIds its ids in the compatible APIs, by the name of the dialect
     * @param side {@code buy} or {@code sell}
     * @param terms such as {@code buy 10 ACME at 99.5}
     * @param own whether the program has placed it, and not a person
     */
    public record TrueOrder(
            long micros,
            String id,
            Map<String, String> dialectIds,
            String clientOrderId,
            String symbol,
            String side,
            String terms,
            TrueType type,
            BigDecimal quantity,
            BigDecimal filled,
            boolean open,
            boolean own) {

        private static final int UUID_LENGTH = 36;

        public boolean traded() {
            return filled.signum() > 0;
        }

        public BigDecimal remaining() {
            return open ? quantity.subtract(filled) : BigDecimal.ZERO;
        }

        /** 1 for a buy, and -1 for a sale. */
        public int direction() {
            return side.equals("buy") ? 1 : -1;
        }

        /** Every ID by which a response or a report can refer to it. */
        public List<String> ids() {
            // A broker that names an order before the core has it passes that UUID on as the client order id.
            Stream<String> ofBroker = Stream.of(clientOrderId).filter(name -> name.length() == UUID_LENGTH);
            return Stream.concat(Stream.concat(Stream.of(id), dialectIds.values().stream()), ofBroker)
                    .toList();
        }

        /** The id by which the clients of an API know it. */
        public String idIn(String api) {
            return dialectIds.getOrDefault(api, id);
        }
    }

    /** The moment that was in force at a time, and all later ones. */
    public List<Moment> since(long micros) {
        int first = moments.size() - 1;
        while (first > 0 && moments.get(first).micros() > micros) {
            first--;
        }
        return moments.subList(first, moments.size());
    }

    /** A number as people write it. */
    public static String text(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
