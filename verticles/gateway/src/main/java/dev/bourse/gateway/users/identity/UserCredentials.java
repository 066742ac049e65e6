package dev.bourse.gateway.users.identity;

import java.util.ArrayList;
import java.util.List;

/**
 * The credentials of a user.
 *
 * @param passwordHash as {@link Password} writes it
 * @param generation increases whenever all sessions of the user end. It starts with the time of creation, so that a new
 *     user does not get the sessions of a removed one with the same name
 * @param keys keys that were not revoked, oldest first
 * @param addresses addresses from which the user has logged in, newest last, as limits count them
 */
public record UserCredentials(String passwordHash, long generation, List<Key> keys, List<String> addresses) {
    private static final int MAX_ADDRESSES = 20;

    public UserCredentials {
        keys = List.copyOf(keys);
        addresses = List.copyOf(addresses);
    }

    UserCredentials withPassword(String hash, boolean keepKeys) {
        return new UserCredentials(hash, generation + 1, keepKeys ? keys : List.of(), addresses);
    }

    UserCredentials withoutSessions() {
        return new UserCredentials(passwordHash, generation + 1, keys, addresses);
    }

    UserCredentials withKey(Key key) {
        List<Key> more = new ArrayList<>(keys);
        more.add(key);
        return new UserCredentials(passwordHash, generation, more, addresses);
    }

    UserCredentials withoutKey(String id) {
        List<Key> fewer = keys.stream().filter(key -> !key.id().equals(id)).toList();
        return new UserCredentials(passwordHash, generation, fewer, addresses);
    }

    UserCredentials withAddress(String address) {
        List<String> known = new ArrayList<>(addresses);
        known.remove(address);
        known.add(address);
        List<String> newest = known.subList(Math.max(0, known.size() - MAX_ADDRESSES), known.size());
        return new UserCredentials(passwordHash, generation, keys, newest);
    }
}
