package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.admin.identity.User;
import dev.bourse.admin.store.AlertStore;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The alerts of users in memory. They refer to the market's time, so they are rewound with the market. */
final class MemoryAlertStore implements AlertStore {
    private final MemoryUserStore users;
    private final Map<String, Owned> documents = new HashMap<>();
    private long last;

    /** A later user with the same name is a different user. */
    private record Owned(long createdMillis, Stored stored) {}

    MemoryAlertStore(MemoryUserStore users) {
        this.users = users;
    }

    void copyFrom(MemoryAlertStore other) {
        documents.putAll(other.documents);
        last = other.last;
    }

    @Override
    public Future<Optional<Stored>> read(String user) {
        return succeededFuture(find(user));
    }

    @Override
    public Future<Long> save(String user, long expected, String content) {
        Optional<User> owner = users.user(user);
        if (owner.isEmpty() || find(user).map(Stored::version).orElse(0L) != expected) {
            return succeededFuture(0L);
        }
        documents.put(user, new Owned(owner.get().createdMillis(), new Stored(user, ++last, content)));
        return succeededFuture(last);
    }

    @Override
    public Future<List<Stored>> changedAfter(long version, int limit) {
        documents.values().removeIf(document -> !hasOwner(document));
        return succeededFuture(documents.values().stream()
                .map(Owned::stored)
                .filter(stored -> stored.version() > version)
                .sorted(Comparator.comparingLong(Stored::version))
                .limit(limit)
                .toList());
    }

    private Optional<Stored> find(String user) {
        return Optional.ofNullable(documents.get(user)).filter(this::hasOwner).map(Owned::stored);
    }

    private boolean hasOwner(Owned document) {
        return users.user(document.stored().user())
                .filter(user -> user.createdMillis() == document.createdMillis())
                .isPresent();
    }
}
