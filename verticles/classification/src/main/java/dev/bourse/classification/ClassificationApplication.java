package dev.bourse.classification;

import dev.bourse.platform.launch.Application;

/** Runs the classification group as a separate process. */
public final class ClassificationApplication {
    private ClassificationApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, new ClassificationGroup());
    }
}
