package dev.bourse.admin.users;

import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.UserCredentials;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.UserStore;
import dev.bourse.platform.time.Clock;

/**
 * Applies changes of users to their sessions and connections, also changes by other gateways. Sessions end when the
 * password changes. Connections are closed when their session or key ends.
 */
final class UserChangeListener implements UserStore.Listener {
    private final Users users;
    private final Sessions sessions;
    private final Clock clock;
    private final Runnable closeUnauthenticated;

    /** @param closeUnauthenticated closes the connections whose session or key has ended */
    UserChangeListener(Users users, Sessions sessions, Clock clock, Runnable closeUnauthenticated) {
        this.users = users;
        this.sessions = sessions;
        this.clock = clock;
        this.closeUnauthenticated = closeUnauthenticated;
    }

    @Override
    public void onSaved(User user) {
        User before = users.put(user).orElse(null);
        if (before == null) {
            return;
        }
        UserCredentials old = before.credentials();
        boolean ended = old.generation() != user.credentials().generation();
        if (ended) {
            sessions.endEarlier(user.name(), clock.millis());
        }
        if (ended || !old.keys().equals(user.credentials().keys())) {
            closeUnauthenticated.run();
        }
    }

    @Override
    public void onRemoved(String name) {
        users.remove(name);
        sessions.endEarlier(name, clock.millis());
        closeUnauthenticated.run();
    }
}
