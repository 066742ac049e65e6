package dev.bourse.cli.develop;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The source tree, in which Maven and npm run. Each call blocks, and returns the exit code of the program. */
final class Workspace {
    /** The modules that the script starts. It builds one again unless its stamp is newer than all sources. */
    private static final List<String> STARTED = List.of("cli", "bench", "chaos");

    private final Path root = Path.of(System.getProperty("bourse.root", ".")).toAbsolutePath();
    private final Map<String, String> environment = new HashMap<>(Map.of("JAVA_HOME", System.getProperty("java.home")));
    private final Consumer<String> output;
    /** The words before each command. */
    private final List<String> prefix;

    Workspace() throws IOException {
        this(System.out::println);
    }

    /** @param output receives each line that a program prints */
    Workspace(Consumer<String> output) throws IOException {
        this.output = output;
        this.prefix = List.of();
        if (!Files.exists(root.resolve("pom.xml"))) {
            throw new IOException("this command needs the source tree of Bourse, and " + root + " is none");
        }
        // Ctrl-C reaches all processes, but a signal to this one alone would leave its children running.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    }

    private Workspace(Workspace same, List<String> prefix) {
        this.output = same.output;
        this.prefix = prefix;
        environment.putAll(same.environment);
    }

    /** The same tree, whose programs get only the processor time that all others leave. */
    Workspace withLowestPriority() {
        return new Workspace(this, List.of("nice", "-n", "19"));
    }

    Path root() {
        return root;
    }

    /** Names a program in a variable of all later calls. */
    void export(String variable, Path program) {
        environment.put(variable, program.toString());
    }

    /** Builds all modules without running their tests, and tells the script that it need not build them again. */
    int buildAll(String arguments) throws IOException {
        Path began = Files.writeString(
                Files.createDirectories(root.resolve("target")).resolve("built.began"), "began\n");
        FileTime time = Files.getLastModifiedTime(began);
        for (String name : STARTED) {
            // A jar names its libraries, and Maven would keep it if only their versions have changed.
            Files.deleteIfExists(root.resolve("tools/" + name + "/target/bourse-" + name + ".jar"));
        }
        int code = maven("-T 3 -DskipTests package " + arguments);
        for (String name : code == 0 ? STARTED : List.<String>of()) {
            Files.setLastModifiedTime(Files.writeString(began.resolveSibling("built-" + name), ""), time);
        }
        return code;
    }

    /** Builds the site of the documents. It fails on a dead link. */
    int buildSite() throws IOException {
        int code = run("docs", List.of("npm", "ci", "--no-audit", "--no-fund", "--loglevel=error"));
        return code == 0 ? run("docs", List.of("npm", "run", "--silent", "build")) : code;
    }

    /**
     * @param arguments with spaces between them
     * @param words further arguments, which may contain spaces
     */
    int maven(String arguments, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of("mvn", "-B"));
        command.addAll(List.of(arguments.strip().split(" +")));
        command.addAll(List.of(words));
        return run(".", command);
    }

    int run(String folder, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(prefix.stream(), command.stream()).toList())
                .directory(root.resolve(folder).toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException missing) {
            throw new IOException(
                    "needs Maven 3.8 and Node.js 20.19 or newer, and '" + command.getFirst() + "' is not on the PATH",
                    missing);
        }
        process.getOutputStream().close();
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(output);
        }
        return process.onExit().join().exitValue();
    }
}
