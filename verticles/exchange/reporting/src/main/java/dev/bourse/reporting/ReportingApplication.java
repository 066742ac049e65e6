package dev.bourse.reporting;

import dev.bourse.platform.launch.Application;

/** Runs the reporting group as a separate process. */
public final class ReportingApplication {
    private ReportingApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new ReportingGroup());
    }
}
