package dev.bourse.platform.access;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The role of a caller. */
public enum Role {
    /** A caller without authentication. */
    PUBLIC,
    /** Trades for one account. */
    TRADER,
    /** Manages accounts, deposits and instruments. Cannot trade. */
    OPERATOR,
    /** Can read everything and change nothing. */
    AUDITOR,
    /** The bank, which can only answer payments. No user has this role. */
    BANK,
    /** The identity service, which can only read and answer open identity checks. No user has this role. */
    IDENTITY;

    /** Whether this is a service outside of the exchange, which has a key from the settings and no user. */
    public boolean isService() {
        return this == BANK || this == IDENTITY;
    }

    /** The role's name in the protocol, such as {@code trader}. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the 403 error for an endpoint that allows only the roles with these names. */
    public Problem forbidden(List<String> allowed) {
        String requirement = allowed.equals(List.of(PUBLIC.wireName()))
                ? "must be called without credentials"
                : "requires " + String.join(" or ", allowed);
        return Problem.of(
                ErrorCode.NOT_ALLOWED, "The " + wireName() + " role cannot use this endpoint, which " + requirement);
    }

    /** The role with this name in the protocol. Empty if a user cannot have it. */
    public static Optional<Role> ofUser(String wireName) {
        for (Role role : values()) {
            if (role != PUBLIC && !role.isService() && role.wireName().equals(wireName)) {
                return Optional.of(role);
            }
        }
        return Optional.empty();
    }
}
