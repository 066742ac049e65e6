package dev.bourse.admin.users;

import dev.bourse.admin.identity.Password;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.security.SecureRandom;
import java.util.concurrent.Callable;

/** Hashes passwords on worker threads. The number of passwords that wait is limited. Runs on the gateway's context. */
public final class Passwords {
    private final WorkerExecutor workers;
    private final SecureRandom random;
    private final Password.Cost cost;
    private final int maxWaiting;
    private final Counter refused;
    private int waiting;

    /** @param maxWaiting maximum number of passwords that are hashed or wait to be hashed */
    Passwords(WorkerExecutor workers, SecureRandom random, Password.Cost cost, int maxWaiting, Telemetry telemetry) {
        this.workers = workers;
        this.random = random;
        this.cost = cost;
        this.maxWaiting = maxWaiting;
        refused = telemetry.counter("gateway.passwords.refused", "Password checks rejected because the queue was full");
        telemetry.gauge("gateway.passwords.waiting", "Password hashes in progress or queued", () -> waiting);
    }

    /** Hashes the new password of a user. Fails if it is a common one, naming the field that it came in. */
    Future<String> hashNew(String field, String password, String user) {
        return hashNew(field, password, user, maxWaiting);
    }

    /** As {@link #hashNew}, for a registration. Registrations can only use half of the queue. */
    public Future<String> hashForRegistration(String field, String password, String user) {
        return hashNew(field, password, user, maxWaiting - maxWaiting / 2);
    }

    private Future<String> hashNew(String field, String password, String user, int places) {
        byte[] salt = new byte[Password.SALT];
        random.nextBytes(salt);
        return run(
                () -> {
                    Password.checkUncommon(field, password, user);
                    return Password.hash(password, salt, cost);
                },
                places);
    }

    /**
     * @param known whether a verified user has logged in from the address before. Other logins can only use half of the
     *     queue
     */
    Future<Boolean> matches(String password, String hash, boolean known) {
        return run(() -> Password.matches(password, hash), known ? maxWaiting : maxWaiting - maxWaiting / 2);
    }

    public String unmatchable() {
        return Password.unmatchable(cost);
    }

    private <T> Future<T> run(Callable<T> work, int places) {
        if (waiting >= places) {
            refused.increment();
            return Future.failedFuture(Problem.of(ErrorCode.OVERLOADED, "Too many logins at the moment. Try again")
                    .retryAfter(1));
        }
        waiting++;
        return workers.executeBlocking(work, false).onComplete(done -> waiting--);
    }
}
