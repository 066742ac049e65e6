package dev.bourse.gateway.identity;

import dev.bourse.shared.access.Role;
import java.util.List;
import java.util.Optional;

/**
 * A user with API keys and account, as it is stored. Every change creates a copy with the next version.
 *
 * @param name unique name
 * @param role the user's role
 * @param version counts the changes, from 1. Of two changes to the same version, only one can be stored
 * @param createdMillis time of creation
 * @param enabled whether the user may make calls
 * @param registered whether the user has registered without an operator and is not verified yet
 * @param credentials password, sessions and keys
 * @param claim the account
 */
public record User(
        String name,
        Role role,
        long version,
        long createdMillis,
        boolean enabled,
        boolean registered,
        UserCredentials credentials,
        Optional<AccountClaim> claim) {
    /** Maximum number of keys of a user. */
    public static final int MAX_KEYS = 20;

    /** A new user. */
    public static User created(String name, Role role, long createdMillis, String passwordHash, boolean registered) {
        UserCredentials credentials = new UserCredentials(passwordHash, createdMillis, List.of(), List.of());
        return new User(name, role, 1, createdMillis, true, registered, credentials, Optional.empty());
    }

    /** Changes the password and ends all sessions. Also revokes the keys, unless they are to be kept. */
    public User withPassword(String hash, boolean keepKeys) {
        return with(credentials.withPassword(hash, keepKeys));
    }

    /** Enables or disables the user. Disabling ends all sessions. The keys work again once the user is enabled. */
    public User withEnabled(boolean enable) {
        return next(enable, registered, enable ? credentials : credentials.withoutSessions(), claim);
    }

    /** Changes the role. Ends all sessions and revokes all keys, because they were issued for the old role. */
    public User withRole(Role newRole) {
        UserCredentials onlyPassword = credentials.withPassword(credentials.passwordHash(), false);
        return new User(name, newRole, version + 1, createdMillis, enabled, false, onlyPassword, claim);
    }

    /** Ends all sessions. */
    public User withoutSessions() {
        return with(credentials.withoutSessions());
    }

    /** Adds a key. */
    public User withKey(Key key) {
        return with(credentials.withKey(key));
    }

    /** Removes a key. */
    public User withoutKey(String id) {
        return with(credentials.withoutKey(id));
    }

    /** Assigns an account, or replaces the documents for it. */
    public User withClaim(int account, long timeMillis, List<KycDocument> documents) {
        AccountClaim claimed = new AccountClaim(account, timeMillis, documents, "", "", "");
        return next(enabled, registered, credentials, Optional.of(claimed));
    }

    /** Adds a decision on the account. */
    public User withDecision(String decision, boolean verified, String operator, String reason) {
        Optional<AccountClaim> decided = claim.map(present -> new AccountClaim(
                present.account(), present.timeMillis(), present.documents(), decision, operator, reason));
        return next(enabled, registered && !verified, credentials, decided);
    }

    /** Ends the time in which a registered user can expire. */
    public User permanent() {
        return next(enabled, false, credentials, claim);
    }

    /** Adds an address from which the user has logged in. */
    public User withAddress(String address) {
        return with(credentials.withAddress(address));
    }

    /** The key with the given id. */
    public Optional<Key> key(String id) {
        return credentials.keys().stream().filter(key -> key.id().equals(id)).findFirst();
    }

    private User with(UserCredentials changed) {
        return next(enabled, registered, changed, claim);
    }

    private User next(
            boolean enabledNow, boolean stillRegistered, UserCredentials changed, Optional<AccountClaim> newClaim) {
        return new User(name, role, version + 1, createdMillis, enabledNow, stillRegistered, changed, newClaim);
    }
}
