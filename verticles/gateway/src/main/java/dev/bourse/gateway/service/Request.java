package dev.bourse.gateway.service;

import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.order.Fields;
import dev.bourse.shared.http.limit.Address;
import java.util.function.IntToLongFunction;

/**
 * A call and its caller.
 *
 * @param principal the caller
 * @param address the client's address
 * @param parameters of path and query, all as text
 * @param body the fields of the body
 * @param connection for an account, the id of the connection whose end cancels a new order, or 0
 */
public record Request(
        Principal principal, Address address, Fields parameters, Fields body, IntToLongFunction connection) {
    /** A call whose orders do not depend on a connection. */
    public Request(Principal principal, Address address, Fields parameters, Fields body) {
        this(principal, address, parameters, body, account -> 0);
    }

    /** The id of the connection whose end cancels a new order of the account, or 0. */
    long connectionId(int account) {
        return connection.applyAsLong(account);
    }
}
