package dev.bourse.gateway.users.identity;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All users in memory. Names, keys and accounts are unique. Not thread-safe. */
public final class Users {
    private final Map<String, User> users = new LinkedHashMap<>();
    private final Map<String, User> byKey = new HashMap<>();
    private final Map<Integer, User> byAccount = new HashMap<>();
    /** Users that have registered and are not verified yet, oldest first. */
    private final Set<String> registered = new LinkedHashSet<>();

    private int highestAccount;

    /**
     * Returns true if a change can be stored: it is the next version of its user, and its keys and account belong to no
     * other user.
     */
    public boolean admits(User changed) {
        User before = users.get(changed.name());
        return changed.version() == (before == null ? 1 : before.version() + 1)
                && changed.credentials().keys().stream().allMatch(key -> isFree(byKey.get(key.id()), changed))
                && changed.claim()
                        .map(claim -> isFree(byAccount.get(claim.account()), changed))
                        .orElse(true);
    }

    /** Adds or replaces a user, and returns the previous version. */
    public Optional<User> put(User changed) {
        User before = users.put(changed.name(), changed);
        if (before != null) {
            removeFromIndexes(before);
        }
        changed.credentials().keys().forEach(key -> byKey.put(key.id(), changed));
        changed.claim().ifPresent(claim -> {
            byAccount.put(claim.account(), changed);
            highestAccount = Math.max(highestAccount, claim.account());
        });
        if (changed.registered()) {
            registered.add(changed.name());
        } else {
            registered.remove(changed.name());
        }
        return Optional.ofNullable(before);
    }

    /** Removes a user, and returns it. */
    public Optional<User> remove(String name) {
        User before = users.remove(name);
        if (before != null) {
            removeFromIndexes(before);
            registered.remove(name);
        }
        return Optional.ofNullable(before);
    }

    /** The user with the given name. */
    public Optional<User> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /** All users, oldest first. */
    public Collection<User> all() {
        return Collections.unmodifiableCollection(users.values());
    }

    /** The owner of an API key. */
    public Optional<User> ofKey(String id) {
        return Optional.ofNullable(byKey.get(id));
    }

    /** The owner of an account. */
    public Optional<User> ofAccount(int account) {
        return Optional.ofNullable(byAccount.get(account));
    }

    /** The highest account number that was assigned to a user, 0 if there is none. */
    public int highestAccount() {
        return highestAccount;
    }

    /** Whether a user exists, and was verified or created by an operator. Such a user never expires. */
    public boolean isVerified(String name) {
        return user(name).filter(known -> !known.registered()).isPresent();
    }

    /** The number of users that have registered and are not verified yet. */
    public int registered() {
        return registered.size();
    }

    /** Users that are not verified yet, and have registered and submitted documents before the given time. */
    public List<User> registeredBefore(long millis) {
        return registered.stream()
                .map(users::get)
                .filter(user -> user != null
                        && Math.max(
                                        user.createdMillis(),
                                        user.claim()
                                                .map(AccountClaim::timeMillis)
                                                .orElse(0L))
                                < millis)
                .toList();
    }

    private void removeFromIndexes(User before) {
        before.credentials().keys().forEach(key -> byKey.remove(key.id()));
        before.claim().ifPresent(claim -> byAccount.remove(claim.account()));
    }

    private static boolean isFree(@Nullable User owner, User changed) {
        return owner == null || owner.name().equals(changed.name());
    }
}
