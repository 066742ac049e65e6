package dev.bourse.platform.access;

import java.util.Locale;
import java.util.Optional;

/** What an API key may be used for. A session has all scopes. */
public enum Scope {
    /** Read data. */
    READ,
    /** Place, change and cancel orders. */
    TRADE,
    /** Withdraw money or shares. */
    WITHDRAW,
    /** Operate the exchange or a firm. Only keys of operators and of members of firms have it. */
    OPERATE,
    /** Manage users, passwords and keys. Only sessions have it, never keys. */
    CREDENTIALS;

    /** The name of the scope in the API. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The scope with the given name, empty if a key cannot have it. */
    public static Optional<Scope> ofKey(String wireName) {
        for (Scope scope : values()) {
            if (scope != CREDENTIALS && scope.wireName().equals(wireName)) {
                return Optional.of(scope);
            }
        }
        return Optional.empty();
    }
}
