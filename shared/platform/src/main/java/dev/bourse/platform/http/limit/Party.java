package dev.bourse.platform.http.limit;

/**
 * The one whose share a connection or a call uses. A verified user has a share of its own, wherever it calls from, so
 * that nobody behind the same NAT or proxy can take it. Anybody can register any number of users, so all other callers
 * use the share of their address.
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
