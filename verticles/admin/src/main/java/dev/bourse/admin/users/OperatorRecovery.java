package dev.bourse.admin.users;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.Folder;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.SecureRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores access for an operator who has lost the password, the authenticator app and the recovery codes, if no other
 * operator can help. Somebody writes the operator's name to a file in the gateway's folder, which only the owner of the
 * gateways' secret can do. The gateway then removes the second factor and makes a new password. Runs on the gateway's
 * context.
 */
final class OperatorRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorRecovery.class);
    private static final String FILE = "recover-operator";
    private static final long INTERVAL_MILLIS = 2_000;

    private final Vertx vertx;
    private final Folder folder;
    private final Users users;
    private final UserChanges changes;
    private final Passwords passwords;
    private final AuditLog audit;
    private final SecureRandom random;
    private final Clock clock;

    OperatorRecovery(
            Vertx vertx,
            Folder folder,
            Users users,
            UserChanges changes,
            Passwords passwords,
            AuditLog audit,
            SecureRandom random,
            Clock clock) {
        this.vertx = vertx;
        this.folder = folder;
        this.users = users;
        this.changes = changes;
        this.passwords = passwords;
        this.audit = audit;
        this.random = random;
        this.clock = clock;
    }

    /** Looks for the file from now on, so that the market need not be restarted. */
    void watch() {
        vertx.setTimer(
                INTERVAL_MILLIS,
                timer -> vertx.executeBlocking(this::takeName, false)
                        .compose(name -> name.isEmpty() ? Future.succeededFuture() : recover(name))
                        .onFailure(failure -> LOG.error("{} was ignored: {}", FILE, String.valueOf(failure)))
                        .onComplete(done -> watch()));
    }

    /** Deletes the file first, so that it is never obeyed twice. An empty file is still being written. */
    private String takeName() throws IOException {
        String name = folder.read(FILE).orElse("").strip();
        if (!name.isEmpty()) {
            folder.delete(FILE);
        }
        return name;
    }

    private Future<Void> recover(String name) {
        if (users.user(name)
                .filter(user -> user.role() == Role.OPERATOR && !InternalUsers.isInternal(name))
                .isEmpty()) {
            return Future.failedFuture("it must contain an operator's name");
        }
        String password = RandomIds.next(random);
        AuditEntry entry = new AuditEntry(
                0,
                clock.millis(),
                new AuditEntry.Caller("~gateway", "", "", ""),
                "recoverOperator",
                new JsonObject().put("user", name).encode(),
                new AuditEntry.Outcome(200, "", "", ""));
        return audit.add(entry)
                .compose(recorded -> passwords.hashNew("password", password, name))
                .compose(hash -> changes.change(name, newest -> newest.recovered(hash)))
                .compose(changed -> vertx.executeBlocking(() -> folder.write(FirstPassword.FILE, password + "\n")))
                .onSuccess(file -> LOG.warn("reset 2FA for {}, the new password is in {}", name, file))
                .mapEmpty();
    }
}
