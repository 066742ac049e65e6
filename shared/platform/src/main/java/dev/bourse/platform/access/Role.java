package dev.bourse.platform.access;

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
    AUDITOR;

    /** The role's name in the protocol, such as {@code trader}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The role with this name in the protocol. Empty if a user cannot have it. */
    public static Optional<Role> ofUser(String word) {
        for (Role role : values()) {
            if (role != PUBLIC && role.word().equals(word)) {
                return Optional.of(role);
            }
        }
        return Optional.empty();
    }
}
