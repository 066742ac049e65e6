package dev.bourse.reporting.live;

import dev.bourse.platform.launch.Application;

/** Runs the analytics group as a separate process. */
public final class AnalyticsApplication {
    private AnalyticsApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new AnalyticsGroup());
    }
}
