package dev.bourse.cli.report;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials with which a report is requested.
 *
 * @param user name of the user
 * @param environment may have an access token, a password or a code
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
        return ask("password", "BOURSE_PASSWORD");
    }

    /** A code of the user's second factor. Asks for it if it is unknown. */
    String code() throws IOException {
        String given = environment.get("BOURSE_CODE");
        return given == null ? ask("code", "BOURSE_CODE") : given;
    }

    private String ask(String what, String variable) throws IOException {
        return Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .map(console -> console.readPassword("Enter the %s for %s: ", what, user))
                .map(String::new)
                .orElseThrow(() -> new IOException(
                        "there is no " + what + " for " + user + ", set " + variable + " or BOURSE_TOKEN"));
    }
}
