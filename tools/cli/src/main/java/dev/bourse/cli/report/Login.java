package dev.bourse.cli.report;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Who gets a report.
 *
 * @param user name of the user
 * @param environment may have an access token or a password
 * @param folder the gateway's folder on this machine, which may have the password of the first operator
 */
record Login(String user, Map<String, String> environment, Path folder) {
    private static final String FIRST_OPERATOR = "operator";

    /** An access token. With it, no login is needed. */
    Optional<String> token() {
        return Optional.ofNullable(environment.get("BOURSE_TOKEN"));
    }

    /** The user's password. Asks for it if it is unknown. */
    String password() throws IOException {
        String given = environment.get("BOURSE_PASSWORD");
        Path file = folder.resolve("operator-password");
        if (given != null) {
            return given;
        }
        if (user.equals(FIRST_OPERATOR) && Files.isReadable(file)) {
            return Files.readString(file).strip();
        }
        Console console = Objects.requireNonNull(System.console());
        if (!console.isTerminal()) {
            throw new IOException("there is no password for " + user + ", set BOURSE_PASSWORD or BOURSE_TOKEN");
        }
        return new String(console.readPassword("Password of %s: ", user));
    }
}
