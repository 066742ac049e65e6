package dev.bourse.sandbox.seal;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The command line that starts a program in the relay's namespaces. */
enum ProgramLauncher {
    /** Each start gets a PID namespace with its own /proc. A shell outside of it waits for the exit code. */
    ISOLATED_PROCESSES,
    /** For machines that forbid a PID namespace or a new /proc. The program is the caller's child. */
    SHARED_PROCESSES;

    /** Joins the namespaces, where the caller is root. */
    private static final String JOIN = """
            exec nsenter --preserve-credentials --user="$0/user" --net="$0/net" --mount="$0/mnt" --ipc="$0/ipc" -- \\
            """;

    /**
     * The shell's first child becomes PID 1. It reaps orphans and outlives the program, whose children may still be
     * shutting down. When it is killed or the relay exits, Linux kills the whole namespace. PIDs continue from the
     * shell's own, or a restarted program would find itself in its stale PID file.
     */
    private static final String NEW_PID_NAMESPACE = """
            unshare --pid -- sh -c '
              exec 3>&2 2>/dev/null
              sh -c "while [ -e $0 ]; do sleep 1; done" bourse-init >/dev/null 3>&- &
              (echo $$ >/proc/sys/kernel/ns_last_pid)
              trap : HUP INT QUIT TERM USR1 USR2
              (exec "$@" 2>&3 3>&-)
              exit $?' "$0" \\
            """;

    /** Linux requires the access time option of the existing /proc, which {@code --mount-proc} cannot set. */
    private static final String MOUNT_PROC = """
            unshare --mount --propagation slave -- sh -ec '
              mount -nt proc proc /proc 2>/dev/null || mount -nt proc -o noatime proc /proc
              exec "$@"' sh \\
            """;

    /** A nested user namespace restores the user's IDs, with no right to change the network, mounts or PID 1. */
    private static final String DROP_PRIVILEGES = """
            unshare --user --map-user="$(id -u)" --map-group="$(id -g)" --wd="$PWD" -- "$@"
            """;

    List<String> command(Path namespaces, List<String> program) {
        String script = JOIN + (this == ISOLATED_PROCESSES ? NEW_PID_NAMESPACE + MOUNT_PROC : "") + DROP_PRIVILEGES;
        return Stream.concat(Stream.of("sh", "-c", script, namespaces.toString()), program.stream())
                .toList();
    }

    /** The program's main process, or the launched process if there is no other. */
    ProcessHandle mainProcess(Process launched) {
        return launched.children()
                .filter(child -> this == ISOLATED_PROCESSES
                        && !child.info().commandLine().orElse("").endsWith(" bourse-init"))
                .findFirst()
                .orElseGet(launched::toHandle);
    }
}
