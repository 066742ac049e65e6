package dev.bourse.cli.cluster;

import dev.bourse.platform.launch.Group;
import java.util.Optional;

/** A command that passes its other options on to groups as their settings. The shell completes their names. */
public interface RunsGroups {
    /** The groups whose settings the help of the command lists, if the command line has named them. */
    default Optional<Group[]> groups() {
        return Optional.empty();
    }
}
