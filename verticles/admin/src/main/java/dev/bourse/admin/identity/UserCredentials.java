package dev.bourse.admin.identity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The credentials of a user.
 *
 * @param passwordHash as {@link Password} writes it
 * @param generation increases whenever all sessions of the user end. It starts with the time of creation, so that a new
 *     user does not get the sessions of a removed one with the same name
 * @param keys keys that were not revoked, oldest first
 * @param addresses addresses from which the user has logged in, newest last, as limits count them. The first one stays,
 *     because a registration counts for it
 * @param secondFactor empty until the user has enrolled one
 * @param signInName the name that a demo user has chosen. The first name stays, because other data refers to it
 */
public record UserCredentials(
        String passwordHash,
        long generation,
        List<Key> keys,
        List<String> addresses,
        Optional<SecondFactor> secondFactor,
        Optional<String> signInName) {
    private static final int MAX_ADDRESSES = 20;

    public UserCredentials {
        keys = List.copyOf(keys);
        addresses = List.copyOf(addresses);
    }

    UserCredentials withPassword(String hash, boolean keepKeys) {
        return new UserCredentials(
                hash,
                generation + 1,
                keepKeys ? keys : List.of(),
                addresses,
                secondFactor.map(SecondFactor::withoutGuesses),
                signInName);
    }

    UserCredentials withSignIn(String name, String hash) {
        return new UserCredentials(hash, generation, keys, addresses, secondFactor, Optional.of(name));
    }

    UserCredentials withSecondFactor(Optional<SecondFactor> factor) {
        return new UserCredentials(passwordHash, generation, keys, addresses, factor, signInName);
    }

    UserCredentials withoutSessions() {
        return new UserCredentials(passwordHash, generation + 1, keys, addresses, secondFactor, signInName);
    }

    UserCredentials withKey(Key key) {
        List<Key> more = new ArrayList<>(keys);
        more.add(key);
        return new UserCredentials(passwordHash, generation, more, addresses, secondFactor, signInName);
    }

    UserCredentials withoutKey(String id) {
        List<Key> fewer = keys.stream().filter(key -> !key.id().equals(id)).toList();
        return new UserCredentials(passwordHash, generation, fewer, addresses, secondFactor, signInName);
    }

    UserCredentials withAddress(String address) {
        List<String> known = new ArrayList<>(addresses);
        if (!known.contains(address)) {
            known.add(address);
        }
        if (known.size() > MAX_ADDRESSES) {
            known.remove(1);
        }
        return new UserCredentials(passwordHash, generation, keys, known, secondFactor, signInName);
    }
}
