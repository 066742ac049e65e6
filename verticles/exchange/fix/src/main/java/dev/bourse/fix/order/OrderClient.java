package dev.bourse.fix.order;

import dev.bourse.exchange.order.OrderKey;
import dev.bourse.fix.message.FixBody;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.request.Call;

/** The client of a session, with the rights that it has at the moment. */
public interface OrderClient {
    /** The gateway's model. While a session catches up, the model is ahead of it. */
    ReadModel model();

    /** Whether the client speaks FIX 5.0 SP2, and not 4.4. */
    boolean isFix50();

    /** Whether the times of events have microseconds, and not milliseconds. */
    boolean usesMicros();

    /** Determines when an ExpireDate ends. */
    TradingCalendar calendar();

    /** Throws a {@code Problem} if the client may not make a call now. */
    void admit(Call call);

    /** As {@link #admit(Call)}, for a message with several commands. Each of them counts for the rate limit. */
    void admit(Call call, int commands);

    /** Throws a problem if earlier requests for a mass status had too many reports. */
    void admitStatusRequest();

    /** Counts reports of a mass status. */
    void chargeStatusReports(int count);

    /** The id that covers all of the client's accounts: its firm's number, else its own account number, or 0. */
    int homeAccount();

    /** The account for which the client trades, or a thrown {@code Problem}. 0 names its own. */
    int tradingAccount(int named);

    /** As {@link #tradingAccount}, for the right to cancel. Risk managers have only that one. */
    int cancellingAccount(int named);

    /** The limits of the client's API key for an order. Throws a problem if the key may not trade the instrument. */
    OrderKey keyLimits(ListedInstrument instrument);

    /** Whether the client may see the orders of an account. */
    boolean mayRead(int account);

    /** The id of the connection whose end cancels a new order, or 0. */
    long connectionId();

    /** An ExecID for the next message, if that has no output of the exchange. */
    String nextExecId();

    /** Stores and sends a message. */
    void send(FixBody message);

    /** As {@link #send}, for a report that any process derives from the stored session and this output alone. */
    void sendDerived(FixBody report, long output);

    /**
     * Holds further reports back until the session is stored, because another process might number them differently.
     */
    void holdReports();
}
