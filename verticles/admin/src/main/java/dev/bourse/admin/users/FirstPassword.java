package dev.bourse.admin.users;

import dev.bourse.admin.identity.Password;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.problem.Problem;
import java.util.Optional;

/**
 * The password of the first operator. It is never printed.
 *
 * @param given {@code gateway.operator-password}, empty for a random password
 * @param cost cost of the password's hash
 */
public record FirstPassword(Optional<String> given, Password.Cost cost) {
    /** The file with the random password. The operator deletes it. */
    public static final String FILE = "operator-password";

    private static final String KEY = "gateway.operator-password";

    static FirstPassword from(Settings settings, Password.Cost cost) {
        Optional<String> given = settings.secret(KEY);
        try {
            given.ifPresent(password -> {
                Password.check(KEY, password);
                Password.checkUncommon(KEY, password, FirstOperator.NAME);
            });
        } catch (Problem refused) {
            settings.fault(KEY, "the password was rejected: " + refused.detail());
        }
        return new FirstPassword(given, cost);
    }

    @Override
    public String toString() {
        return "FirstPassword[********]";
    }
}
