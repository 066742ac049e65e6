package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.UserStore;
import dev.bourse.gateway.backoffice.store.DocumentStore;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The users, and the files that their applications name. */
final class MemoryUserStore implements UserStore, DocumentStore {
    private static final long MAX_FILE_BYTES = 32_000_000;

    private final Users users = new Users(false);
    private final Map<FileName, byte[]> files = new HashMap<>();
    private Optional<Listener> listener = Optional.empty();
    private Runnable afterLoading = () -> {};
    private int lastAccount;

    private record FileName(String user, String sha256) {}

    void copyFrom(MemoryUserStore other) {
        other.users.all().forEach(users::put);
        files.putAll(other.files);
        lastAccount = other.lastAccount;
    }

    /** Adds a user before the start. */
    void add(User user) {
        if (users.user(user.name()).isPresent()
                || user.claim()
                        .flatMap(claim -> users.ofAccount(claim.account()))
                        .isPresent()
                || user.credentials().keys().stream()
                        .anyMatch(key -> users.ofKey(key.id()).isPresent())) {
            throw new IllegalArgumentException("another user has the name, the account or a key of " + user.name());
        }
        users.put(user);
    }

    Optional<User> user(String name) {
        return users.user(name);
    }

    void afterLoading(Runnable action) {
        afterLoading = action;
    }

    @Override
    public Future<Void> follow(Listener follower) {
        listener = Optional.of(follower);
        users.all().forEach(follower::onSaved);
        afterLoading.run();
        return succeededFuture();
    }

    @Override
    public Future<Void> save(User user) {
        if (!users.admits(user)) {
            return Future.failedFuture(new ConflictException(user.name()));
        }
        users.put(user);
        files.keySet().removeIf(file -> !isNamed(file));
        listener.ifPresent(follower -> follower.onSaved(user));
        return succeededFuture();
    }

    @Override
    public Future<Boolean> save(String user, String sha256, byte[] file) {
        FileName name = new FileName(user, sha256);
        if (!isNamed(name)) {
            return succeededFuture(false);
        }
        if (bytesOf(other -> !other.equals(name)) + file.length > MAX_FILE_BYTES) {
            return Future.failedFuture(Problem.of(
                    ErrorCode.NOT_ALLOWED, "This market keeps at most " + MAX_FILE_BYTES + " bytes of documents"));
        }
        files.put(name, file);
        return succeededFuture(true);
    }

    @Override
    public Future<Void> remove(User user) {
        if (user(user.name())
                .filter(newest -> newest.version() == user.version())
                .isEmpty()) {
            return Future.failedFuture(new ConflictException(user.name()));
        }
        users.remove(user.name());
        files.keySet().removeIf(file -> !isNamed(file));
        listener.ifPresent(follower -> follower.onRemoved(user.name()));
        return succeededFuture();
    }

    @Override
    public Future<Integer> nextAccount(int above) {
        lastAccount = Math.max(lastAccount, above) + 1;
        return succeededFuture(lastAccount);
    }

    @Override
    public Future<Long> bytes(List<String> owners, String user, String sha256) {
        FileName omitted = new FileName(user, sha256);
        return succeededFuture(bytesOf(file -> owners.contains(file.user()) && !file.equals(omitted)));
    }

    @Override
    public Future<Optional<byte[]>> file(String user, String sha256) {
        return succeededFuture(Optional.ofNullable(files.get(new FileName(user, sha256))));
    }

    private long bytesOf(Predicate<FileName> counted) {
        return files.entrySet().stream()
                .filter(file -> counted.test(file.getKey()))
                .mapToLong(file -> file.getValue().length)
                .sum();
    }

    private boolean isNamed(FileName file) {
        return user(file.user()).flatMap(User::claim).stream()
                .flatMap(claim -> claim.documents().stream())
                .anyMatch(document -> document.sha256().equals(file.sha256()));
    }
}
