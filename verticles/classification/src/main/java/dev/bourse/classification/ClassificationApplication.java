package dev.bourse.classification;

import dev.bourse.classification.registry.EngineCommand;
import dev.bourse.platform.launch.Application;
import java.util.Arrays;

/** Runs the classification group as a separate process. */
public final class ClassificationApplication {
    private ClassificationApplication() {}

    /**
     * Runs until the process is stopped. The arguments are settings. {@code --help} lists them. If the first one is
     * {@code engine}, runs that command instead.
     */
    public static void main(String[] arguments) {
        if (arguments.length > 0 && arguments[0].equals("engine")) {
            EngineCommand.main(Arrays.copyOfRange(arguments, 1, arguments.length));
        } else {
            Application.main(arguments, new ClassificationGroup());
        }
    }
}
