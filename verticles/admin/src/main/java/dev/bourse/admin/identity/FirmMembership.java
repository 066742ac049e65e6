package dev.bourse.admin.identity;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.access.FirmRole;
import java.util.Set;

/**
 * The place of a user in a firm.
 *
 * @param firm number of the firm
 * @param role what the user may do
 * @param accounts the accounts that the user is restricted to, empty for the whole firm
 */
public record FirmMembership(int firm, FirmRole role, AccountSet accounts) implements Affiliation {
    public FirmMembership(int firm, FirmRole role, Set<Integer> accounts) {
        this(firm, role, new AccountSet(accounts));
    }

    /** Another role for the same accounts. */
    public FirmMembership withRole(FirmRole changed) {
        return new FirmMembership(firm, changed, accounts);
    }

    /** Whether the user has a right to an account of the firm, or to the whole firm if the number is the firm's. */
    public boolean grants(FirmRight right, int account) {
        return role.has(right) && (accounts.isEmpty() || accounts.has(account));
    }
}
