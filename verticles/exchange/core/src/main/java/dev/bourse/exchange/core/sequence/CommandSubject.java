package dev.bourse.exchange.core.sequence;

/** The ids in the current command, which the output repeats if the command is rejected. Reusable object. */
public final class CommandSubject {
    public int templateId;
    public int accountId;
    public int instrumentId;
    public long orderId;
    /** The client order id or the reference of the transfer, if the command has one. */
    public final ClientId clientId = new ClientId();
    /** The allowed value, if a limit caused the rejection. */
    public long allowed;
    /** Whether the command has given an order or a change to the book of its instrument, which may have traded. */
    public boolean matched;

    /** Starts a command that names nothing yet. */
    public void clear() {
        set(0, 0, 0);
        clientId.clear();
        templateId = 0;
        matched = false;
    }

    /** Notes the ids that the command names, with 0 for the others. */
    public void set(int account, int instrument, long order) {
        accountId = account;
        instrumentId = instrument;
        orderId = order;
        allowed = 0;
    }
}
