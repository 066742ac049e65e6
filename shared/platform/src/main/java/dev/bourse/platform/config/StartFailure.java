package dev.bourse.platform.config;

import java.util.List;

/** Thrown if a process or a command cannot start. Its message is one line for the user, with the cause and a fix. */
public final class StartFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StartFailure(String message) {
        super(message);
    }

    public StartFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /** Throws a failure with one line for each fault, if there are any. */
    public static void unlessEmpty(List<String> faults) {
        if (!faults.isEmpty()) {
            throw new StartFailure(String.join("\nbourse: ", faults));
        }
    }

    /** The failure of a server that cannot listen, usually because its port is taken. */
    public static StartFailure cannotListen(String setting, String host, int port, Throwable cause) {
        if (!String.valueOf(cause.getMessage()).contains("in use")) {
            return new StartFailure(
                    "cannot listen on port " + port + " of " + host + ": " + cause.getMessage() + ", check " + setting
                            + " and its host",
                    cause);
        }
        return new StartFailure(
                "port " + port + " on " + host
                        + " is in use, stop the process that is using it or choose another port with --" + setting
                        + "=PORT",
                cause);
    }
}
