package dev.bourse.admin;

import dev.bourse.platform.launch.Application;

/** Runs the admin group as a separate process. */
public final class AdminApplication {
    private AdminApplication() {}

    /** Runs until SIGTERM. The arguments are settings, {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new AdminGroup());
    }
}
