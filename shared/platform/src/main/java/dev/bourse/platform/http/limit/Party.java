package dev.bourse.platform.http.limit;

/**
 * The owner of the quota that a connection or a call is charged to. A verified user has its own quota, wherever it
 * calls from, so that nobody behind the same NAT or proxy can use it up. Anybody can register any number of users, so
 * all other callers share the quota of their address.
 */
public sealed interface Party {
    /** The callers at an address that are not known to be verified users. */
    static Party of(Address address) {
        return new Anonymous(address.counted());
    }

    /** A verified user, or a vendor. */
    static Party of(String user) {
        return new Named(user);
    }

    /** See {@link #of(Address)}. */
    record Anonymous(Address address) implements Party {}

    /** See {@link #of(String)}. */
    record Named(String user) implements Party {}
}
