package dev.bourse.simulator.crowd;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.simulator.FlowCommands;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * One order of a market maker, or the place for one. A change counts as done as soon as it is sent. Only a new order
 * waits for its answer, which carries the order id. Without an answer, the order is sent again after a pause that
 * doubles.
 */
final class QuoteSlot {
    private static final long NO_ORDER = -1;
    private static final long FIRST_PAUSE = TimeUnit.SECONDS.toMicros(2);
    private static final int MAX_DOUBLINGS = 5;

    private final CrowdVenue venue;
    private final Long2ObjectHashMap<QuoteSlot> byOrder;
    private final int side;
    private long orderId = NO_ORDER;
    private int account;
    private long price;
    private long open;
    private long filled;
    private long retryAt;
    private int attempts;

    QuoteSlot(CrowdVenue venue, Long2ObjectHashMap<QuoteSlot> byOrder, int side) {
        this.venue = venue;
        this.byOrder = byOrder;
        this.side = side;
    }

    CrowdVenue venue() {
        return venue;
    }

    boolean rests() {
        return orderId != NO_ORDER;
    }

    boolean isAwaited() {
        return attempts > 0;
    }

    int account() {
        return account;
    }

    long price() {
        return price;
    }

    long open() {
        return open;
    }

    /** Places or changes the order. */
    void quote(long now, FlowCommands commands, int ofAccount, long atPrice, long lots) {
        if (rests() && account != ofAccount) {
            cancel(commands);
        }
        if (!rests() && isAwaited() && now < retryAt) {
            return;
        }
        account = ofAccount;
        price = atPrice;
        open = lots;
        if (rests()) {
            commands.writer().replace(0, account, orderId).price(price).quantity(filled + lots);
            commands.send(CommandWriter.REPLACE);
        } else {
            retryAt = now + (FIRST_PAUSE << attempts);
            attempts = Math.min(attempts + 1, MAX_DOUBLINGS);
            venue.place(commands, account, side, price, lots, TimeInForce.DAY);
        }
    }

    void cancel(FlowCommands commands) {
        if (rests()) {
            long id = orderId;
            forget();
            commands.send(commands.writer().cancelOrder(0, account, id));
        }
    }

    /** Takes the id of an accepted order, if it is the one that this slot waits for. */
    boolean adopt(long id, int ofAccount, int ofSide, long atPrice, long lots) {
        if (!isAwaited() || account != ofAccount || side != ofSide || price != atPrice) {
            return false;
        }
        orderId = id;
        open = lots;
        filled = 0;
        attempts = 0;
        byOrder.put(id, this);
        return true;
    }

    void fill(long lots, long remaining) {
        filled += lots;
        open -= lots;
        if (remaining == 0) {
            forget();
        }
    }

    /** Ends the pause before the next attempt, because the reason for a rejection may be gone. */
    void retrySoon() {
        retryAt = 0;
    }

    void forget() {
        byOrder.remove(orderId);
        orderId = NO_ORDER;
    }
}
