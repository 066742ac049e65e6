package dev.bourse.gateway.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.gateway.port.PreferenceStore;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The preferences of users, for gateways that follow each other. Thread-safe. */
final class MemoryPreferences {
    private final Map<Author, Map<String, String>> documents = new ConcurrentHashMap<>();

    /** A later user with the same name is somebody else. */
    private record Author(String name, long createdMillis) {
        static Optional<Author> of(MemoryUserStore users, String name) {
            return users.user(name).map(user -> new Author(name, user.createdMillis()));
        }
    }

    /** The store of a gateway with these users. The documents of all others are deleted. */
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
        public Future<Boolean> save(String user, String name, String content, int maxBytes) {
            Map<String, String> changed = copyOf(user);
            changed.put(name, content);
            long bytes = changed.values().stream()
                    .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
                    .sum();
            return succeededFuture(changed.size() <= MAX_DOCUMENTS && bytes <= maxBytes && replace(user, changed));
        }

        @Override
        public Future<Optional<String>> read(String user, String name) {
            return succeededFuture(Optional.ofNullable(copyOf(user).get(name)));
        }

        @Override
        public Future<List<String>> names(String user) {
            return succeededFuture(List.copyOf(copyOf(user).keySet()));
        }

        @Override
        public Future<Void> delete(String user, String name) {
            Map<String, String> changed = copyOf(user);
            changed.remove(name);
            replace(user, changed);
            return succeededFuture();
        }

        private Map<String, String> copyOf(String user) {
            Map<String, String> copy = new TreeMap<>();
            Author.of(users, user).map(documents::get).ifPresent(copy::putAll);
            return copy;
        }

        private boolean replace(String user, Map<String, String> changed) {
            Optional<Author> author = Author.of(users, user);
            author.ifPresent(known -> documents.put(known, changed));
            return author.isPresent();
        }
    }
}
