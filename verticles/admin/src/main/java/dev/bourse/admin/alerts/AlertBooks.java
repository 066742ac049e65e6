package dev.bourse.admin.alerts;

import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.AlertStore;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The alerts of all users. The store is authoritative, and each change is made there. The copy in memory only tells a
 * gateway what to check. Runs on the gateway's context.
 */
final class AlertBooks {
    private static final Logger LOG = LoggerFactory.getLogger(AlertBooks.class);
    private static final int PAGE = 200;
    private static final int MAX_CONFLICTS = 10;

    private final AlertStore store;
    private final AlertJson json;
    private final Users users;
    private final Map<String, Long> versions = new HashMap<>();
    private final Map<String, List<Alert>> waiting = new HashMap<>();
    private final Map<String, AlertBook> sending = new HashMap<>();
    /** The latest unfinished change of each user. The next change waits for it, since the two would conflict. */
    private final Map<String, Future<?>> changing = new HashMap<>();

    private long followed;

    /** @param version 0 if the user has never had an alert */
    record Versioned(long version, AlertBook book) {}

    /** A change that was stored, or that had no effect. */
    record Change(AlertBook before, AlertBook after) {}

    AlertBooks(AlertStore store, AlertJson json, Users users) {
        this.store = store;
        this.json = json;
        this.users = users;
    }

    AlertBook.Limits limits(String user) {
        return users.isVerified(user) ? AlertBook.Limits.VERIFIED : AlertBook.Limits.UNVERIFIED;
    }

    /** The newest version that this gateway knows of. */
    long version(String user) {
        return versions.getOrDefault(user, 0L);
    }

    /** The verified or the unverified users who have waiting alerts. */
    List<String> watched(boolean verified) {
        return waiting.keySet().stream()
                .filter(user -> users.isVerified(user) == verified)
                .toList();
    }

    /** The waiting alerts of a user. Empty while the user is disabled. */
    List<Alert> waiting(String user) {
        return isEnabled(user) ? waiting.getOrDefault(user, List.of()) : List.of();
    }

    /** The books with a firing that waits for the webhook. Leaves out the books of disabled users. */
    List<Map.Entry<String, AlertBook>> sending() {
        return sending.entrySet().stream()
                .filter(entry -> isEnabled(entry.getKey()))
                .map(entry -> Map.entry(entry.getKey(), entry.getValue()))
                .toList();
    }

    private boolean isEnabled(String user) {
        return users.user(user).filter(User::enabled).isPresent();
    }

    Future<Versioned> read(String user) {
        long known = version(user);
        return store.read(user).map(found -> {
            // The user was removed, or the database has failed over to a replica that lacks the last change.
            if (found.map(AlertStore.Stored::version).orElse(0L) < known && versions.remove(user, known)) {
                index(user, AlertBook.EMPTY);
            }
            return found.map(stored -> remember(user, stored.version(), json.read(stored.content())))
                    .orElse(new Versioned(0, AlertBook.EMPTY));
        });
    }

    /** Applies a rule to the stored book, and again if another gateway was faster. */
    Future<Change> change(String user, UnaryOperator<AlertBook> rule) {
        Promise<Change> changed = Promise.promise();
        Future<?> earlier = changing.put(user, changed.future());
        (earlier == null ? Future.succeededFuture() : earlier)
                .transform(ended -> attempt(user, rule, MAX_CONFLICTS))
                .andThen(ended -> changing.remove(user, changed.future()))
                .onComplete(changed);
        return changed.future();
    }

    /** Reads what the other gateways have changed. */
    Future<Void> follow() {
        return store.changedAfter(followed, PAGE).compose(changed -> {
            for (AlertStore.Stored stored : changed) {
                followed = stored.version();
                try {
                    if (stored.version() > version(stored.user())) {
                        remember(stored.user(), stored.version(), json.read(stored.content()));
                    }
                } catch (RuntimeException damaged) {
                    LOG.error("the stored alerts for {} are invalid and will not fire", stored.user(), damaged);
                }
            }
            return changed.size() < PAGE ? Future.succeededFuture() : follow();
        });
    }

    /** Frees the memory of removed users. The store decides, because a user can also be too new for this gateway. */
    Future<?> forgetRemoved() {
        return Future.join(List.copyOf(versions.keySet()).stream()
                .filter(user -> users.user(user).isEmpty())
                .limit(PAGE)
                .map(this::read)
                .toList());
    }

    private Future<Change> attempt(String user, UnaryOperator<AlertBook> rule, int conflicts) {
        return read(user).compose(before -> {
            Change change = new Change(before.book(), rule.apply(before.book()));
            if (change.after().equals(change.before())) {
                return Future.succeededFuture(change);
            }
            return store.save(user, before.version(), json.write(change.after()))
                    .compose(version -> {
                        if (version > 0) {
                            remember(user, version, change.after());
                            return Future.succeededFuture(change);
                        }
                        return conflicts > 0
                                ? attempt(user, rule, conflicts - 1)
                                : Future.failedFuture(Problem.of(
                                                ErrorCode.UNAVAILABLE,
                                                "Your alerts are being changed by another request")
                                        .retryAfter(1));
                    });
        });
    }

    private Versioned remember(String user, long version, AlertBook book) {
        if (version > version(user)) {
            versions.put(user, version);
            index(user, book);
        }
        return new Versioned(version, book);
    }

    private void index(String user, AlertBook book) {
        waiting.remove(user);
        sending.remove(user);
        if (!book.alerts().isEmpty()) {
            waiting.put(user, book.alerts());
        }
        if (book.firings().stream().anyMatch(Firing::isPending)) {
            sending.put(user, book);
        }
    }
}
