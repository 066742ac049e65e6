package dev.bourse.history.confine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/**
 * Restricts the files that a thread can open, see landlock(7). It binds root too. Only the first version is needed,
 * that of Linux 5.13, because {@link Seccomp} refuses what the later ones add.
 */
final class Landlock {
    private static final long READ_FILE = 0b0101;
    private static final long READ_FOLDER = 0b1101;
    private static final long EVERYTHING = (1 << 13) - 1;
    private static final int PATH_BENEATH = 1;
    private static final int AT_FDCWD = -100;
    private static final int O_PATH = 0x20_0000;

    private Landlock() {}

    /**
     * Restricts this thread, and the program that it executes.
     *
     * @param readable files and folders that can be read and executed. Those that do not exist are skipped
     * @param writable a folder in which everything is allowed
     */
    static void apply(Collection<Path> readable, Path writable) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long rules = SystemCall.LANDLOCK_CREATE_RULESET.call(
                    arena.allocateFrom(JAVA_LONG, EVERYTHING).address(), Long.BYTES);
            for (Path path : readable) {
                if (Files.exists(path)) {
                    allow(arena, rules, path, Files.isDirectory(path) ? READ_FOLDER : READ_FILE);
                }
            }
            allow(arena, rules, writable, EVERYTHING);
            Seccomp.dropPrivileges();
            SystemCall.LANDLOCK_RESTRICT_SELF.call(rules);
        }
    }

    private static void allow(Arena arena, long rules, Path path, long rights) throws IOException {
        long file = SystemCall.OPENAT.call(
                AT_FDCWD, arena.allocateFrom(path.toString()).address(), O_PATH);
        SystemCall.LANDLOCK_ADD_RULE.call(
                rules, PATH_BENEATH, arena.allocateFrom(JAVA_LONG, rights, file).address());
        // Paths in /proc stay open. Otherwise Linux would drop their inodes, and the rule with them.
        if (!path.startsWith("/proc")) {
            SystemCall.CLOSE.call(file);
        }
    }
}
