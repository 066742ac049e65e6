package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The user who runs a server. It is the user of this JVM, unless that is root. Under root, each kind of server gets its
 * own user without any capability, so that a compromised server can write its data and nothing else. Blocks.
 */
enum ServerUser {
    /** The user nobody, since {@code initdb} needs a user with a name. */
    POSTGRES(65_534),
    /** A number that Linux distributions give to no user. */
    REDIS(65_533);

    /**
     * The server may be unable to enter the folders above its data, such as {@code /root}. So root opens the folder,
     * and the server reaches it through the descriptor that it inherits.
     */
    private static final List<String> OPEN_FOLDER = List.of("/bin/sh", "-c", "exec 9<\"$0\" && cd / && exec \"$@\"");

    private static final String OPENED_FOLDER = "/proc/self/fd/9";

    /**
     * Drops capabilities for good. Some containers forbid that, which is harmless since no new privileges are allowed.
     */
    private static final List<String> NEVER_AGAIN = List.of("--inh-caps=-all", "--bounding-set=-all");

    /** A class of its own, so that the probe runs only when a server starts. */
    private static final class Probe {
        private static final List<String> OPTIONS =
                Program.run("setpriv", NEVER_AGAIN.getFirst(), NEVER_AGAIN.getLast(), "true")
                                        .code()
                                == 0
                        ? NEVER_AGAIN
                        : List.of();

        private Probe() {}
    }

    private final int id;

    ServerUser(int id) {
        this.id = id;
    }

    /** Creates a folder that only this user can use. */
    Path folder(Path data) throws IOException {
        PrivateFiles.folder(data);
        return own(data);
    }

    /** Makes this user the owner of a file. */
    Path own(Path file) throws IOException {
        if (Installer.isRoot()) {
            Files.setAttribute(file, "unix:uid", id);
            Files.setAttribute(file, "unix:gid", id);
        }
        return file;
    }

    /** The path by which a {@link #command} reaches its folder. */
    static String pathOf(Path data) {
        return Installer.isRoot() ? OPENED_FOLDER : data.toString();
    }

    /** Whether this user can start a program. It cannot if the program is in root's home. */
    boolean canRun(Path program) {
        return !Installer.isRoot()
                || Program.run(command(Path.of("/"), List.of(program.toString(), "--version")))
                                .code()
                        == 0;
    }

    /** A command that runs as this user with the data in a folder, and gets SIGINT when this JVM has ended. */
    ProcessBuilder command(Path data, List<String> command) {
        List<String> words = new ArrayList<>();
        if (Installer.isRoot()) {
            words.addAll(OPEN_FOLDER);
            words.add(data.toString());
        }
        words.addAll(ServerProcess.tiedToThisProcess());
        words.addAll(setprivOptions());
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words);
        // The server must not inherit this process's settings, which contain secrets.
        builder.environment().keySet().removeIf(name -> name.startsWith("BOURSE_"));
        // Both servers refuse to start with a locale that is not installed.
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    private List<String> setprivOptions() {
        if (!Installer.isRoot()) {
            return List.of();
        }
        if (!ServerProcess.HAS_LINUX_TOOLS) {
            throw new StartFailure("Bourse does not run servers as root, and setpriv is not available to switch users."
                    + " Start Bourse as another user, or set database.url and redis.url to external servers");
        }
        List<String> options =
                new ArrayList<>(List.of("--reuid=" + id, "--regid=" + id, "--clear-groups", "--no-new-privs"));
        options.addAll(Probe.OPTIONS);
        return options;
    }
}
