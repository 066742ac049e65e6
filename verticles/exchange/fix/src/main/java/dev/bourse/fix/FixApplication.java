package dev.bourse.fix;

import dev.bourse.platform.launch.Application;

/** Runs the FIX gateway as a process of its own. */
public final class FixApplication {
    private FixApplication() {}

    /** Runs until SIGTERM. The arguments are settings, {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new FixGroup());
    }
}
