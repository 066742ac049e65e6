package dev.bourse.state;

import dev.bourse.platform.launch.Application;

/** Runs the state group as a separate process. */
public final class StateApplication {
    private StateApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new StateGroup());
    }
}
