package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Records the events of a book as numbers, which can be compared as a whole or read as lines of text. */
final class EventLog implements MatchListener {
    private enum Kind {
        ACCEPTED("order account user side price quantity"),
        REJECTED("order account reason"),
        MATCHED("taker takerAccount takerUser takerLeft maker makerAccount makerUser makerLeft takerSide price"
                + " quantity"),
        AUCTION_MATCHED("buy buyAccount buyUser buyLeft sell sellAccount sellUser sellLeft price quantity"),
        RESTED("order account user side price displayed remaining"),
        STOPPED("order account user side stopPrice remaining"),
        TRIGGERED("order account user side stopPrice remaining"),
        REPLENISHED("order account user side price displayed remaining"),
        REDUCED("order account user side price by remaining"),
        REPLACED("order account user side price remaining kept"),
        CANCELLED("order account user side price quantity reason"),
        REFERENCE("before now"),
        PHASE("from to");

        private final String fields;

        Kind(String fields) {
            this.fields = fields;
        }
    }

    private long[] values = new long[64];
    private int size;

    /** Removes all events. */
    void clear() {
        size = 0;
    }

    boolean sameAs(EventLog other) {
        return Arrays.equals(values, 0, size, other.values, 0, other.size);
    }

    /** Returns each event as a line with its kind and its fields, but without accounts and users. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        int at = 0;
        while (at < size) {
            Kind kind = Kind.values()[(int) values[at++]];
            StringBuilder line = new StringBuilder(kind.name().toLowerCase(Locale.ROOT));
            for (String field : kind.fields.split(" ")) {
                if (!field.endsWith("ccount") && !field.endsWith("ser")) {
                    line.append(' ').append(field).append('=').append(text(kind, field, (int) values[at], values[at]));
                }
                at++;
            }
            lines.add(line.toString());
        }
        return lines;
    }

    /** Returns all lines and removes the events. */
    List<String> take() {
        List<String> lines = lines();
        clear();
        return lines;
    }

    private static String text(Kind kind, String field, int code, long value) {
        return switch (field) {
            case "side", "takerSide" -> Side.of(code).name();
            case "reason" ->
                kind == Kind.REJECTED
                        ? RejectReason.of(code).name()
                        : CancelReason.get((short) code).name();
            case "from", "to" -> Phase.of(code).name();
            case "kept" -> code == 1 ? "yes" : "no";
            default -> Long.toString(value);
        };
    }

    private void add(Kind kind, long... fields) {
        if (size + fields.length + 1 > values.length) {
            values = Arrays.copyOf(values, values.length * 2);
        }
        values[size++] = kind.ordinal();
        System.arraycopy(fields, 0, values, size, fields.length);
        size += fields.length;
    }

    private void add(Kind kind, OrderView order, long price, long... fields) {
        long[] all = new long[5 + fields.length];
        all[0] = order.orderId();
        all[1] = order.accountId();
        all[2] = order.user();
        all[3] = order.side().code();
        all[4] = price;
        System.arraycopy(fields, 0, all, 5, fields.length);
        add(kind, all);
    }

    private void addMatch(Kind kind, OrderView first, OrderView second, long... fields) {
        long[] all = new long[8 + fields.length];
        int at = 0;
        for (OrderView order : List.of(first, second)) {
            all[at++] = order.orderId();
            all[at++] = order.accountId();
            all[at++] = order.user();
            all[at++] = order.remaining();
        }
        System.arraycopy(fields, 0, all, 8, fields.length);
        add(kind, all);
    }

    @Override
    public void accepted(OrderView order) {
        add(Kind.ACCEPTED, order, order.price(), order.remaining());
    }

    @Override
    public void rejected(long orderId, long accountId, RejectReason reason) {
        add(Kind.REJECTED, orderId, accountId, reason.code());
    }

    @Override
    public void matched(OrderView taker, OrderView maker, long price, long quantity) {
        addMatch(Kind.MATCHED, taker, maker, taker.side().code(), price, quantity);
    }

    @Override
    public void auctionMatched(OrderView buy, OrderView sell, long price, long quantity) {
        addMatch(Kind.AUCTION_MATCHED, buy, sell, price, quantity);
    }

    @Override
    public void rested(OrderView order, long displayed) {
        add(Kind.RESTED, order, order.price(), displayed, order.remaining());
    }

    @Override
    public void stopped(OrderView order, long stopPrice) {
        add(Kind.STOPPED, order, stopPrice, order.remaining());
    }

    @Override
    public void triggered(OrderView order, long stopPrice) {
        add(Kind.TRIGGERED, order, stopPrice, order.remaining());
    }

    @Override
    public void replenished(OrderView order, long displayed) {
        add(Kind.REPLENISHED, order, order.price(), displayed, order.remaining());
    }

    @Override
    public void reduced(OrderView order, long by) {
        add(Kind.REDUCED, order, order.price(), by, order.remaining());
    }

    @Override
    public void replaced(OrderView order, boolean keptPriority) {
        add(Kind.REPLACED, order, order.price(), order.remaining(), keptPriority ? 1 : 0);
    }

    @Override
    public void cancelled(OrderView order, CancelReason reason) {
        add(Kind.CANCELLED, order, order.price(), order.remaining(), reason.value());
    }

    @Override
    public long affordable(OrderView order, long price) {
        return NaiveOrder.affordable(order, price);
    }

    @Override
    public void referenceMoved(int bookId, long from, long to) {
        add(Kind.REFERENCE, from, to);
    }

    @Override
    public void phaseChanged(int bookId, Phase from, Phase to, boolean byPriceBand) {
        add(Kind.PHASE, from.code(), to.code());
    }
}
