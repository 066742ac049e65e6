package dev.bourse.admin.identity;

import dev.bourse.platform.access.Role;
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
 * @param credentials password, second factor, sessions and keys
 * @param affiliation the own account or the firm
 */
public record User(
        String name,
        Role role,
        long version,
        long createdMillis,
        boolean enabled,
        boolean registered,
        UserCredentials credentials,
        Optional<Affiliation> affiliation) {
    /** Maximum number of keys of a user. */
    public static final int MAX_KEYS = 20;

    /** The prefix of the names of demo users. */
    public static final String DEMO_PREFIX = "demo-";

    /** A new user. */
    public static User created(String name, Role role, long createdMillis, String passwordHash, boolean registered) {
        UserCredentials credentials = new UserCredentials(
                passwordHash, createdMillis, List.of(), List.of(), Optional.empty(), Optional.empty());
        return new User(name, role, 1, createdMillis, true, registered, credentials, Optional.empty());
    }

    /** A trader who has registered from an address, in the form that limits use. */
    public static User registered(String name, long createdMillis, String passwordHash, String address) {
        User user = created(name, Role.TRADER, createdMillis, passwordHash, true);
        return new User(
                name, user.role, 1, createdMillis, true, true, user.credentials.withAddress(address), Optional.empty());
    }

    /** A new member of a firm. */
    public static User member(String name, long createdMillis, String passwordHash, FirmMembership membership) {
        UserCredentials credentials = new UserCredentials(
                passwordHash, createdMillis, List.of(), List.of(), Optional.empty(), Optional.empty());
        return new User(name, Role.TRADER, 1, createdMillis, true, false, credentials, Optional.of(membership));
    }

    /** Whether the user began as a demo user, with play money. */
    public boolean isDemo() {
        return isUnnamedDemo() || credentials.signInName().isPresent();
    }

    /** Whether this is a demo user without a password, whose only credential is its session. */
    public boolean isUnnamedDemo() {
        return name.startsWith(DEMO_PREFIX) && Password.isUnmatchable(credentials.passwordHash());
    }

    /** Gives a demo user a name to sign in with, and its first password. Its session and its keys stay. */
    public User withSignIn(String signInName, String passwordHash) {
        return with(credentials.withSignIn(signInName, passwordHash));
    }

    /** Changes the password and ends all sessions. Also revokes the keys, unless they are to be kept. */
    public User withPassword(String hash, boolean keepKeys) {
        return with(credentials.withPassword(hash, keepKeys));
    }

    /**
     * Enrols a second factor. Ends all sessions, because they began without it. Also revokes the keys, unless they are
     * to be kept.
     */
    public User withSecondFactor(SecondFactor factor, boolean keepKeys) {
        return with(
                credentials.withPassword(credentials.passwordHash(), keepKeys).withSecondFactor(Optional.of(factor)));
    }

    /** Stores which codes of the second factor were used or guessed. */
    public User withCodesUsed(SecondFactor factor) {
        return with(credentials.withSecondFactor(Optional.of(factor)));
    }

    /** Removes the second factor. */
    public User withoutSecondFactor() {
        return with(credentials.withSecondFactor(Optional.empty()));
    }

    /**
     * Resets the user to just a password: no second factor, no session and no key, since an attacker may have any of
     * them.
     */
    public User recovered(String passwordHash) {
        return with(credentials.withPassword(passwordHash, false).withSecondFactor(Optional.empty()));
    }

    /** Enables or disables the user. Disabling ends all sessions. The keys work again once the user is enabled. */
    public User withEnabled(boolean enable) {
        return next(enable, registered, enable ? credentials : credentials.withoutSessions(), affiliation);
    }

    /** Changes the role. Ends all sessions and revokes all keys, because they were issued for the old role. */
    public User withRole(Role newRole) {
        UserCredentials onlyPassword = credentials.withPassword(credentials.passwordHash(), false);
        return new User(name, newRole, version + 1, createdMillis, enabled, false, onlyPassword, affiliation);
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

    /** Assigns an account, or replaces the name and the documents for it. Each claim is later than the one before. */
    public User withClaim(int account, long timeMillis, String legalName, List<KycDocument> documents) {
        long time = Math.max(
                timeMillis, claim().map(earlier -> earlier.timeMillis() + 1).orElse(0L));
        AccountClaim claimed = new AccountClaim(account, time, legalName, documents, "", "", "");
        return next(enabled, registered, credentials, Optional.of(claimed));
    }

    /** Adds a decision on the account, which can correct the legal name. */
    public User withDecision(
            String decision, boolean verified, String operator, String reason, Optional<String> legalName) {
        Optional<Affiliation> decided = claim().map(present -> new AccountClaim(
                present.account(),
                present.timeMillis(),
                legalName.orElse(present.legalName()),
                present.documents(),
                decision,
                operator,
                reason));
        return next(enabled, registered && !verified, credentials, decided);
    }

    /** Gives the user an account that exists, so that a registration no longer expires. */
    public User withAccount(AccountClaim claim) {
        return next(enabled, false, credentials, Optional.of(claim));
    }

    /** Takes the account or the place in a firm away. */
    public User withoutAffiliation() {
        return next(enabled, registered, credentials, Optional.empty());
    }

    /** Sets the user's place in a firm. */
    public User withMembership(FirmMembership membership) {
        return next(enabled, registered, credentials, Optional.of(membership));
    }

    /** The user's own account. */
    public Optional<AccountClaim> claim() {
        return affiliation.filter(AccountClaim.class::isInstance).map(AccountClaim.class::cast);
    }

    /** The user's place in a firm. */
    public Optional<FirmMembership> membership() {
        return affiliation.filter(FirmMembership.class::isInstance).map(FirmMembership.class::cast);
    }

    /** Marks a self-registered user as permanent, so that the user no longer expires. */
    public User permanent() {
        return next(enabled, false, credentials, affiliation);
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
        return next(enabled, registered, changed, affiliation);
    }

    private User next(
            boolean enabledNow, boolean stillRegistered, UserCredentials changed, Optional<Affiliation> affiliated) {
        return new User(name, role, version + 1, createdMillis, enabledNow, stillRegistered, changed, affiliated);
    }
}
