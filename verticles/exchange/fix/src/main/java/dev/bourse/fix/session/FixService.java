package dev.bourse.fix.session;

import io.vertx.core.Future;
import java.util.Set;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;

/** Handles application messages that are not about orders. Runs on the gateway's context. */
public interface FixService {
    /** The values of MsgType that this service handles. */
    Set<String> types();

    /** Handles a valid message within the rate limit. A thrown {@code Problem} becomes a BusinessMessageReject. */
    void onMessage(Counterparty client, Message message) throws FieldNotFound, IncorrectTagValue;

    /** The connection of a client has ended. */
    default void onClosed(Counterparty client) {}

    /** Called after the last session has ended. */
    default Future<?> stop() {
        return Future.succeededFuture();
    }
}
