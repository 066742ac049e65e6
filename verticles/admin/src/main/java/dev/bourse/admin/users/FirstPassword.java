package dev.bourse.admin.users;

import dev.bourse.admin.identity.Password;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** The prefix of the {@link #hint}. */
    public static final String SIGN_IN =
            "To open the console, choose the Operate layout and log in as operator with the password in ";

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

    /** Tells the first operator how to log in. Empty once the password file is gone. */
    public static Optional<String> hint(Path folder) {
        return Optional.of(folder.resolve(FILE).toAbsolutePath())
                .filter(Files::exists)
                .map(file -> SIGN_IN + file);
    }
}
