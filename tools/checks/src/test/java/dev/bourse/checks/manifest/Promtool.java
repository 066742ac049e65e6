package dev.bourse.checks.manifest;

import dev.bourse.checks.Repository;
import dev.bourse.platform.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tool of Prometheus for rules. It comes from {@code ./bourse test} or from the PATH. */
final class Promtool {
    private Promtool() {}

    static boolean isInstalled() {
        return find() != null;
    }

    /** Runs promtool. Returns its output, or an empty text if it succeeds. */
    static String run(String... arguments) {
        List<String> command = new ArrayList<>(List.of(String.valueOf(find())));
        command.addAll(List.of(arguments));
        Program.Result result = Program.run(command.toArray(String[]::new));
        return result.code() == 0 ? "" : result.text();
    }

    private static @Nullable Path find() {
        Stream<Path> places = Stream.concat(
                Stream.of(Repository.root().resolve("target/tools/promtool")),
                Stream.of(System.getenv("PATH").split(":")).map(folder -> Path.of(folder, "promtool")));
        return places.filter(Files::isExecutable).findFirst().orElse(null);
    }
}
