package dev.bourse.chaos;

import java.util.List;

/**
 * The location of a process.
 *
 * @param host address of the process
 * @param command prefix of the command that starts the process, such as {@code ip netns exec NAME}
 */
record ProcessLocation(String host, List<String> command) {
    /** This machine, over the loopback interface. */
    static final ProcessLocation LOCAL = new ProcessLocation("127.0.0.1", List.of());

    ProcessLocation {
        command = List.copyOf(command);
    }
}
