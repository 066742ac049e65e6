package dev.bourse.platform.config;

import java.util.List;

/** The faults in the settings of a command, which shares the environment and the settings file with other processes. */
public final class CommandFaults {
    private CommandFaults() {}

    /** All faults, without those of unknown settings outside of the command line. */
    public static List<String> of(Settings settings) {
        return settings.faults().stream()
                .filter(fault -> fault.startsWith("--") || !fault.contains(" is not known"))
                .toList();
    }
}
