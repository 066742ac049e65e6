package dev.bourse.classification.python;

import dev.bourse.platform.config.Settings;
import java.time.Duration;

/**
 * The options of engines in Python.
 *
 * @param allowed whether programs may run. Every user who can write to the registry can then run code here
 * @param interpreter the command of Python
 * @param timeout the time that a program has for one request
 */
public record PythonOptions(boolean allowed, String interpreter, Duration timeout) {
    /** The setting that allows programs from the registry. */
    public static final String ALLOWED = "classification.python-engines";

    /** Reads the options. Reports invalid values as faults of the settings. */
    public static PythonOptions from(Settings settings) {
        return new PythonOptions(
                settings.flag(ALLOWED, false),
                settings.text("classification.python", "python3"),
                settings.duration("classification.python-timeout", "4s", "10ms", "1h"));
    }

    /** The options for a file that the user has named on the command line, which needs no permission. */
    public PythonOptions forOwnFile() {
        return new PythonOptions(true, interpreter, timeout);
    }
}
