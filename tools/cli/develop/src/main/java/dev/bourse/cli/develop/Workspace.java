package dev.bourse.cli.develop;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The source tree, in which Maven and npm run. Each call blocks, and returns the exit code of the program. */
final class Workspace {
    /** The modules that the script starts. It rebuilds a module unless the module's stamp is newer than all sources. */
    private static final List<String> STARTED = List.of("tools/cli", "tools/bench", "tools/chaos");

    /** Builds the site of the documents, in the folder {@code docs}. It fails on a dead link. */
    static final List<String> BUILD_SITE =
            List.of("sh", "-c", "npm ci --no-audit --no-fund --loglevel=error && npm run --silent build");

    private final Path root =
            Path.of(System.getProperty("bourse.root", ".")).toAbsolutePath().normalize();
    private final Map<String, String> environment =
            new ConcurrentHashMap<>(Map.of("JAVA_HOME", System.getProperty("java.home")));
    private volatile Runnable beforeStop = () -> {};

    /** A call of Maven. */
    interface Build {
        /** Returns whether it has succeeded. */
        boolean run() throws IOException;
    }

    Workspace() throws IOException {
        if (!Files.exists(root.resolve("pom.xml"))) {
            throw new IOException(
                    "this command requires the Bourse source tree, but " + root + " is not a source tree");
        }
        // Ctrl-C reaches all processes, but a signal to this one alone would leave its children running.
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
    }

    /** Sets what happens at the end of this process, before its children are stopped. */
    void beforeStop(Runnable action) {
        beforeStop = action;
    }

    private void stop() {
        beforeStop.run();
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
    }

    /** The command line of Maven, for arguments with spaces between them. */
    static List<String> maven(String arguments) {
        return List.of(("mvn -B " + arguments).strip().split(" +"));
    }

    Path root() {
        return root;
    }

    /** Names a program in a variable of all later calls. */
    void export(String variable, Path program) {
        environment.put(variable, program.toString());
    }

    /** Builds all modules in a profile of Maven, without running their tests. */
    int buildAll(String profile) throws IOException {
        return build(STARTED, () -> run(".", maven("-q -T 3 -DskipTests package -P" + profile)) == 0) ? 0 : 1;
    }

    /** Runs a build, and tells the script that these modules are up to date. Returns whether the build succeeded. */
    boolean build(List<String> modules, Build build) throws IOException {
        Path began = Files.writeString(
                Files.createDirectories(root.resolve("target")).resolve("built.began"), "began\n");
        FileTime time = Files.getLastModifiedTime(began);
        List<Path> started =
                STARTED.stream().filter(modules::contains).map(root::resolve).toList();
        for (Path module : started) {
            // A jar lists its libraries, and Maven would not rebuild it if only their versions changed.
            Files.deleteIfExists(module.resolve("target/bourse-" + module.getFileName() + ".jar"));
        }
        if (!build.run()) {
            return false;
        }
        for (Path module : started) {
            Files.setLastModifiedTime(
                    Files.writeString(began.resolveSibling("built-" + module.getFileName()), ""), time);
        }
        return true;
    }

    int run(String folder, List<String> command) throws IOException {
        return run(folder, command, System.out::println, Duration.ofDays(1));
    }

    /**
     * @param output receives each line that the program prints
     * @param deadline after this time, the program and its children are killed
     */
    int run(String folder, List<String> command, Consumer<String> output, Duration deadline) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(root.resolve(folder).toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException missing) {
            throw new IOException("cannot start " + command.getFirst() + ": " + missing.getMessage(), missing);
        }
        process.getOutputStream().close();
        var _ = process.onExit()
                .orTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> {
                    output.accept("bourse: killing " + command.getFirst() + ", which did not exit within "
                            + deadline.toMinutes() + " min");
                    Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                            .forEach(ProcessHandle::destroyForcibly);
                    return process;
                });
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(output);
        }
        return process.onExit().join().exitValue();
    }
}
