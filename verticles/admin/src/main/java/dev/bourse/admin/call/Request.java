package dev.bourse.admin.call;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import java.util.Optional;

/**
 * A call and its caller.
 *
 * @param principal the caller
 * @param address the client's address
 * @param parameters of path and query, all as text
 * @param body the fields of the body
 * @param connectionId the WebSocket connection if it cancels its orders on disconnect, otherwise 0
 * @param code the code of the caller's second factor, empty if none was sent
 * @param spot present if the caller speaks the API of another spot market
 */
public record Request(
        Principal principal,
        Address address,
        Parameters parameters,
        Fields body,
        long connectionId,
        String code,
        Optional<SpotTerms> spot) {
    /** A call whose orders may borrow. */
    public Request(
            Principal principal, Address address, Fields parameters, Fields body, long connectionId, String code) {
        this(principal, address, new Parameters(parameters), body, connectionId, code, Optional.empty());
    }

    /** A call whose orders do not depend on a connection, and that has no code. */
    public Request(Principal principal, Address address, Fields parameters, Fields body) {
        this(principal, address, parameters, body, 0, "");
    }
}
