package dev.bourse.admin.users;

import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.Folder;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.security.SecureRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the first operator at the first start. The password comes from the settings, or is random and stored in a
 * file that only the owner can read. There is no default password.
 */
final class FirstOperator {
    private static final Logger LOG = LoggerFactory.getLogger(FirstOperator.class);
    static final String NAME = "operator";

    private FirstOperator() {}

    /**
     * Creates the operator if there is no user yet. The password file is written first, so that the password cannot get
     * lost. If another gateway creates the operator at the same time, the file is deleted.
     */
    static Future<Void> create(
            Vertx vertx,
            Folder folder,
            Users users,
            UserChanges changes,
            SecureRandom random,
            FirstPassword first,
            long nowMillis) {
        if (!users.all().isEmpty()) {
            return Future.succeededFuture();
        }
        return vertx.executeBlocking(() -> hash(folder, random, first))
                .compose(hash -> changes.create(User.created(NAME, Role.OPERATOR, nowMillis, hash, false)))
                .recover(failure -> failure instanceof Problem problem && problem.code() == ErrorCode.USER_EXISTS
                        ? vertx.executeBlocking(() -> {
                            folder.delete(FirstPassword.FILE);
                            return null;
                        })
                        : Future.failedFuture(failure));
    }

    private static String hash(Folder folder, SecureRandom random, FirstPassword first) throws IOException {
        byte[] salt = new byte[Password.SALT];
        random.nextBytes(salt);
        String password = first.given().orElseGet(() -> RandomIds.next(random));
        String location = "the value of the setting gateway.operator-password";
        if (first.given().isEmpty()) {
            location = "in " + folder.write(FirstPassword.FILE, password + "\n")
                    + ". Log in, change it, and delete the file";
        }
        LOG.info("creating the user {}, its password is {}", NAME, location);
        return Password.hash(password, salt, first.cost());
    }
}
