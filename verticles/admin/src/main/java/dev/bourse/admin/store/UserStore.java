package dev.bourse.admin.store;

import dev.bourse.admin.identity.User;
import io.vertx.core.Future;

/**
 * Stores users. Used on the gateway's context, on which its futures complete and its listeners are called.
 *
 * <p>Names, ids of keys and account numbers are unique. If two changes start from the same version, one of them is
 * stored. The other one fails with a {@link ConflictException}, and can be tried again from the newest version.
 */
public interface UserStore {
    /**
     * Reports all existing users to the listener, and then each change, including those of other gateways. A change is
     * reported before the future of {@link #save} or {@link #remove} completes.
     *
     * @return completes when all existing users were reported
     */
    Future<Void> follow(Listener listener);

    /** Stores a new user (version 1), or the next version of a user. */
    Future<Void> save(User user);

    /** Deletes a user, if this is its newest version. */
    Future<Void> remove(User user);

    /** Reserves an account number above the given one, which no gateway gives out again. */
    Future<Integer> nextAccount(int above);

    /** Receives the stored users and their changes. */
    interface Listener {
        /** A user was created or changed. */
        void onSaved(User user);

        /** A user was deleted. */
        void onRemoved(String name);
    }

    /** Another change was stored first, or the name, a key or the account belongs to another user. */
    final class ConflictException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public ConflictException(String name) {
            super("user " + name + " was modified concurrently", null, false, false);
        }
    }
}
