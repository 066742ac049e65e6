package dev.bourse.admin.identity;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Field;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * All users in memory. Names, keys and accounts are unique. One thread changes and lists them. With concurrent indexes,
 * any thread can look up a user by name, key or account.
 */
public final class Users {
    /** The prefix of the names of programs that run in the gateway's process. Nobody can register such a name. */
    public static final String INTERNAL_PREFIX = "~";

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{2,31}");

    private final Map<String, User> users = new LinkedHashMap<>();
    private final Map<String, User> bySignInName = new HashMap<>();
    private final Map<String, User> byKey;
    private final Map<String, User> byName;
    private final Map<Integer, User> byAccount;
    /** Users that have registered and are not verified yet, oldest first. */
    private final Set<String> registered = new LinkedHashSet<>();

    private final boolean requiresSecondFactors;
    private int highestAccount;

    /** @param requiresSecondFactors true in a real market */
    public Users(boolean requiresSecondFactors) {
        this(requiresSecondFactors, HashMap::new);
    }

    /** Creates the maps in which users are looked up. */
    @FunctionalInterface
    public interface Indexes {
        /** Returns an empty map. */
        <K> Map<K, User> create();
    }

    public Users(boolean requiresSecondFactors, Indexes indexes) {
        byKey = indexes.create();
        byName = indexes.create();
        byAccount = indexes.create();
        this.requiresSecondFactors = requiresSecondFactors;
    }

    /** Whether staff needs a second factor for everything, and traders for the calls that ask for a code. */
    public boolean requiresSecondFactors() {
        return requiresSecondFactors;
    }

    /**
     * Whether a user's role needs a second factor. Programs in the gateway's process have no password, and need none.
     */
    public boolean needsSecondFactor(User user) {
        return requiresSecondFactors
                && user.role() != Role.TRADER
                && !user.name().startsWith(INTERNAL_PREFIX);
    }

    /** Whether a user can do nothing until a second factor is enrolled. */
    public boolean mustEnrol(User user) {
        return needsSecondFactor(user) && user.credentials().secondFactor().isEmpty();
    }

    /** Rejects a user who {@link #mustEnrol}. */
    public void requireEnrolled(User user) {
        if (mustEnrol(user)) {
            throw Problem.of(
                    ErrorCode.SECOND_FACTOR_REQUIRED,
                    "The " + user.role().wireName() + " role requires two-factor authentication."
                            + " Set it up in the web UI or at /v1/user/secondFactor");
        }
    }

    /**
     * Returns true if a change can be stored: it is the next version of its user, and its names, keys and account
     * belong to no other user.
     */
    public boolean admits(User changed) {
        User before = users.get(changed.name());
        return changed.version() == (before == null ? 1 : before.version() + 1)
                && isFree(bySignInName.get(changed.name()), changed)
                && isFree(
                        changed.credentials().signInName().flatMap(this::named).orElse(null), changed)
                && changed.credentials().keys().stream().allMatch(key -> isFree(byKey.get(key.id()), changed))
                && changed.claim()
                        .map(claim -> isFree(byAccount.get(claim.account()), changed))
                        .orElse(true);
    }

    /** Adds or replaces a user, and returns the previous version. */
    public Optional<User> put(User changed) {
        User before = users.put(changed.name(), changed);
        changed.credentials().signInName().ifPresent(name -> bySignInName.put(name, changed));
        changed.credentials().keys().forEach(key -> byKey.put(key.id(), changed));
        changed.claim().ifPresent(claim -> {
            byAccount.put(claim.account(), changed);
            highestAccount = Math.max(highestAccount, claim.account());
        });
        // The old entries go last, so that another thread never misses a key that both versions have.
        if (before != null && !before.equals(changed)) {
            removeFromIndexes(before);
        }
        byName.put(changed.name(), changed);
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
            byName.remove(name);
        }
        return Optional.ofNullable(before);
    }

    /** The user with the given name. */
    public Optional<User> user(String name) {
        return Optional.ofNullable(find(name));
    }

    /** As {@link #user}, without allocating. */
    public @Nullable User find(String name) {
        return byName.get(name);
    }

    /** Finds the user with this login, which is its name or the name that it chose as a demo user. */
    public Optional<User> named(String name) {
        return user(name).or(() -> Optional.ofNullable(bySignInName.get(name)));
    }

    /** All users, oldest first. */
    public Collection<User> all() {
        return Collections.unmodifiableCollection(users.values());
    }

    /** The owner of an API key. */
    public Optional<User> ofKey(String id) {
        return Optional.ofNullable(byKey.get(id));
    }

    /** The API key with which a caller has authenticated, unless it was revoked or its user is disabled. */
    public Optional<Key> keyOf(Principal caller) {
        String id = caller.credential().substring("key:".length());
        return ofKey(id).filter(User::enabled).flatMap(user -> user.key(id));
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

    /** The party whose quota a caller uses: the user if verified, otherwise the address. */
    public Party party(String name, Address from) {
        // Nobody can register the name of a program or a service.
        return isVerified(name) || name.startsWith("~") ? Party.of(name) : Party.of(from);
    }

    /** The party of a caller, which can also be a service. A service has no user, but has its own quota. */
    public Party party(Principal caller, Address from) {
        return caller.role().isService() ? Party.of(caller.user()) : party(caller.user(), from);
    }

    /** The number of users that have registered from an address, and are not verified yet. */
    public long registeredFrom(Address address) {
        return registeredAt(Optional.of(address.counted().toString())).size();
    }

    /** The users that are not verified yet, and have registered from the same address as this one. */
    public List<String> registeredBeside(User user) {
        return registeredAt(origin(user));
    }

    private List<String> registeredAt(Optional<String> address) {
        return registered.stream()
                .filter(name -> user(name).flatMap(Users::origin).equals(address))
                .toList();
    }

    private static Optional<String> origin(User user) {
        return user.credentials().addresses().stream().findFirst();
    }

    /** All users that have registered and are not verified yet. */
    public List<String> registeredNames() {
        return List.copyOf(registered);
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
        before.credentials().signInName().ifPresent(name -> bySignInName.remove(name, before));
        before.credentials().keys().forEach(key -> byKey.remove(key.id(), before));
        before.claim().ifPresent(claim -> byAccount.remove(claim.account(), before));
    }

    private static boolean isFree(@Nullable User owner, User changed) {
        return owner == null || owner.name().equals(changed.name());
    }

    /** Reads the name of a new user. It must be allowed and free. */
    public String newName(Field field) {
        String name = field.text(32);
        if (!NAME.matcher(name).matches()) {
            throw field.invalid("3 to 32 characters from a-z, 0-9, '.', '_' and '-', starting with a letter or digit");
        }
        if (named(name).isPresent()) {
            throw Problem.of(ErrorCode.USER_EXISTS, "The name " + name + " is taken")
                    .field("user");
        }
        return name;
    }
}
