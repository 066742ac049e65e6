package dev.bourse.admin.users;

import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.UserStore;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.util.function.UnaryOperator;

/** Changes users. If another change was stored first, the change is applied again to the newest version. */
public final class UserChanges {
    private static final int MAX_ATTEMPTS = 5;

    private final Users users;
    private final UserStore store;

    public UserChanges(Users users, UserStore store) {
        this.users = users;
        this.store = store;
    }

    /** Stores a new user. Fails with 409 if the name is taken. */
    public Future<Void> create(User user) {
        return store.save(user)
                .recover(failure -> Future.failedFuture(
                        failure instanceof UserStore.ConflictException
                                ? Problem.of(ErrorCode.USER_EXISTS, "The name " + user.name() + " is taken")
                                        .field("user")
                                : failure));
    }

    /** Changes a user. Fails with 404 if there is none. */
    public Future<Void> change(String name, UnaryOperator<User> change) {
        return change(name, change, MAX_ATTEMPTS);
    }

    /** Reserves an account number above the given one, which no gateway gives out again. */
    public Future<Integer> nextAccount(int above) {
        return store.nextAccount(above);
    }

    /** Deletes a user, unless it is changed at the same time. */
    public Future<Void> remove(User user) {
        return store.remove(user);
    }

    private Future<Void> change(String name, UnaryOperator<User> change, int attempts) {
        User newest = users.user(name)
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_USER, "User " + name + " does not exist")
                        .field("user"));
        return store.save(change.apply(newest)).recover(failure -> {
            if (!(failure instanceof UserStore.ConflictException)) {
                return Future.failedFuture(failure);
            }
            return attempts > 1
                    ? change(name, change, attempts - 1)
                    : Future.failedFuture(Problem.of(
                            ErrorCode.CONFLICT,
                            "The user was modified by another request. Reload the user, then retry"));
        });
    }
}
