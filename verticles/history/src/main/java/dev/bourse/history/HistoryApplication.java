package dev.bourse.history;

import dev.bourse.platform.launch.Application;

/** Runs the history group as a separate process. */
public final class HistoryApplication {
    private HistoryApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new HistoryGroup());
    }
}
