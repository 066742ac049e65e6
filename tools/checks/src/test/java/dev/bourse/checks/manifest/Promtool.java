package dev.bourse.checks.manifest;

import dev.bourse.platform.process.Program;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tool of Prometheus for rules. {@code ./bourse test} installs it. */
final class Promtool {
    private static final Optional<Path> PROGRAM =
            Installer.ofThisUser(note -> {}).find(Programs.PROMTOOL);

    private Promtool() {}

    static boolean isInstalled() {
        return PROGRAM.isPresent();
    }

    /** Runs promtool. Returns its output, or an empty text if it succeeds. */
    static String run(String... arguments) {
        List<String> command = new ArrayList<>(List.of(PROGRAM.orElseThrow().toString()));
        command.addAll(List.of(arguments));
        Program.Result result = Program.run(command.toArray(String[]::new));
        return result.code() == 0 ? "" : result.text();
    }
}
