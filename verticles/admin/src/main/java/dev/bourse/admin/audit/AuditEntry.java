package dev.bourse.admin.audit;

import java.nio.charset.StandardCharsets;

/**
 * A call in the audit log.
 *
 * @param number number of the entry, from 1
 * @param timeMillis time of the call, in milliseconds since 1970 UTC
 * @param caller the user and the client
 * @param call the call's operation in the contract
 * @param parameters of path, query and body as a JSON object, without secrets
 * @param outcome the result of the call
 */
public record AuditEntry(long number, long timeMillis, Caller caller, String call, String parameters, Outcome outcome) {
    public AuditEntry {
        parameters = storable(parameters);
    }

    /** Replaces halves of surrogate pairs. The database would refuse them, and all entries of the batch with them. */
    private static String storable(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /**
     * The user and the client of a call.
     *
     * @param user the user's name. For a registration or a login, the name in the request
     * @param role the user's role
     * @param credential the session or the key, empty for the public
     * @param address the client's address
     */
    public record Caller(String user, String role, String credential, String address) {
        public Caller {
            user = storable(user);
        }
    }

    /**
     * The result of a call.
     *
     * @param status the HTTP status, 0 if the result is unknown
     * @param code the error code, empty if there was no error
     * @param oldValue what the call has changed, before the call, as a JSON object. Empty if it changed nothing
     * @param newValue what the call has changed, after the call
     */
    public record Outcome(int status, String code, String oldValue, String newValue) {
        /** The call was started, and its result is not known yet. */
        public static final Outcome UNKNOWN = new Outcome(0, "", "", "");

        public Outcome {
            oldValue = storable(oldValue);
            newValue = storable(newValue);
        }
    }

    /** An entry for something that a gateway has done by itself. */
    public static AuditEntry ofGateway(long timeMillis, String call, String parameters) {
        return new AuditEntry(
                0, timeMillis, new Caller("~gateway", "", "", ""), call, parameters, new Outcome(200, "", "", ""));
    }

    /** A copy with the number. */
    public AuditEntry numbered(long assigned) {
        return new AuditEntry(assigned, timeMillis, caller, call, parameters, outcome);
    }

    /** A copy with the result. */
    public AuditEntry ended(Outcome result) {
        return new AuditEntry(number, timeMillis, caller, call, parameters, result);
    }
}
