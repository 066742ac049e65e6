package dev.bourse.admin.identity;

import dev.bourse.platform.http.limit.Address;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how often passwords are tried. It slows down the address that guesses and does not lock the user. Each address
 * has its own attempts for each user, and waits longer after each wrong password. The user can therefore always log in
 * from another address. All tables are bounded. The caller gives the time. Not thread-safe.
 *
 * <p>The wait stays short for an address from which the user has logged in before. If many other addresses guess the
 * password of one user, each of them gets one attempt instead of three. Then it waits for a minute or more.
 */
public final class LoginGuard {
    private static final int FREE_ATTEMPTS = 3;
    private static final long SECOND = 1_000;
    private static final long MAX_WAIT_KNOWN = 10 * SECOND;
    private static final long MAX_WAIT = 15 * 60 * SECOND;
    /** Wrong passwords from unknown addresses within an hour that count as an attack on a user. */
    private static final int ATTACK_THRESHOLD = 50;

    private static final long ATTACK_WAIT = 60 * SECOND;
    private static final long HOUR = 3_600 * SECOND;

    private final int maxEntries;
    private final Map<Pair, Attempts> byPair;
    private final Map<String, Attempts> unknownByUser;

    private record Pair(Address address, String user) {}

    private static final class Attempts {
        int wrong;
        long nextMillis;
        long lastMillis;
    }

    /** @param maxEntries maximum number of pairs of address and user, and of users, in the tables */
    public LoginGuard(int maxEntries) {
        this.maxEntries = maxEntries;
        byPair = bounded();
        unknownByUser = bounded();
    }

    /**
     * Starts an attempt. Returns 0 if the password may be checked, otherwise the milliseconds to wait. An attempt
     * counts as wrong until {@link #succeeded} is called, so that parallel attempts have no advantage.
     *
     * @param known whether the user has logged in from the address before
     */
    public long take(Address address, String user, boolean known, long nowMillis) {
        Attempts attempts = current(byPair, new Pair(address.counted(), user), nowMillis);
        if (nowMillis < attempts.nextMillis) {
            return attempts.nextMillis - nowMillis;
        }
        boolean attacked = !known && isAttacked(user, nowMillis);
        attempts.wrong++;
        attempts.lastMillis = nowMillis;
        int beyond = attempts.wrong - (attacked ? 1 : FREE_ATTEMPTS);
        if (beyond >= 0) {
            long first = attacked ? ATTACK_WAIT : SECOND;
            long wait = first << Math.min(beyond, 20);
            attempts.nextMillis = nowMillis + Math.min(wait, known ? MAX_WAIT_KNOWN : MAX_WAIT);
        }
        if (!known) {
            Attempts all = current(unknownByUser, user, nowMillis);
            all.wrong++;
            all.lastMillis = nowMillis;
        }
        return 0;
    }

    /** Resets the attempts of an address after the right password. */
    public void succeeded(Address address, String user) {
        byPair.remove(new Pair(address.counted(), user));
    }

    /** Returns true if many unknown addresses guess the password of a user. */
    public boolean isAttacked(String user, long nowMillis) {
        Attempts all = unknownByUser.get(user);
        return all != null && nowMillis - all.lastMillis < HOUR && all.wrong >= ATTACK_THRESHOLD;
    }

    /** The number of pairs of address and user in the table. */
    public int remembered() {
        return byPair.size();
    }

    /** The attempts of a key. They are reset after an hour without an attempt. */
    private static <K> Attempts current(Map<K, Attempts> table, K key, long nowMillis) {
        Attempts attempts = table.computeIfAbsent(key, added -> new Attempts());
        if (nowMillis - attempts.lastMillis >= HOUR) {
            attempts.wrong = 0;
            attempts.nextMillis = 0;
        }
        return attempts;
    }

    private <K> Map<K, Attempts> bounded() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, Attempts> eldest) {
                return size() > maxEntries;
            }
        };
    }
}
