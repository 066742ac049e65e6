package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.admin.store.PreferenceStore.Document;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The preferences of users, shared by successive gateways. Thread-safe. */
final class MemoryPreferences {
    private final Map<Author, Map<String, Document>> documents = new ConcurrentHashMap<>();

    /** A later user with the same name is a different user. */
    private record Author(String name, long createdMillis) {
        static Optional<Author> of(MemoryUserStore users, String name) {
            return users.user(name).map(user -> new Author(name, user.createdMillis()));
        }
    }

    /** The store for a gateway with these users. The documents of all other users are deleted. */
    PreferenceStore of(MemoryUserStore users) {
        documents.keySet().removeIf(author -> !Author.of(users, author.name()).equals(Optional.of(author)));
        return new OfUsers(users);
    }

    private final class OfUsers implements PreferenceStore {
        private final MemoryUserStore users;

        OfUsers(MemoryUserStore users) {
            this.users = users;
        }

        @Override
        public Future<Outcome> replace(
                String user, String name, Optional<Document> expected, Document next, int maxBytes) {
            Map<String, Document> changed = copyOf(user);
            if (!Optional.ofNullable(changed.put(name, next)).equals(expected)) {
                return succeededFuture(Outcome.OUTDATED);
            }
            long bytes = changed.values().stream()
                    .mapToLong(document -> document.content().getBytes(StandardCharsets.UTF_8).length)
                    .sum();
            boolean saved = changed.size() <= MAX_DOCUMENTS && bytes <= maxBytes && keep(user, changed);
            return succeededFuture(saved ? Outcome.SAVED : Outcome.FULL);
        }

        @Override
        public Future<Optional<Document>> read(String user, String name) {
            return succeededFuture(Optional.ofNullable(copyOf(user).get(name)));
        }

        @Override
        public Future<SortedMap<String, String>> versions(String user) {
            SortedMap<String, String> versions = new TreeMap<>();
            copyOf(user).forEach((name, document) -> versions.put(name, document.version()));
            return succeededFuture(versions);
        }

        @Override
        public Future<Void> delete(String user, String name) {
            Map<String, Document> changed = copyOf(user);
            changed.remove(name);
            keep(user, changed);
            return succeededFuture();
        }

        private Map<String, Document> copyOf(String user) {
            Map<String, Document> copy = new TreeMap<>();
            Author.of(users, user).map(documents::get).ifPresent(copy::putAll);
            return copy;
        }

        private boolean keep(String user, Map<String, Document> changed) {
            Optional<Author> author = Author.of(users, user);
            author.ifPresent(known -> documents.put(known, changed));
            return author.isPresent();
        }
    }
}
