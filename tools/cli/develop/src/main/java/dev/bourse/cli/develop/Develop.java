package dev.bourse.cli.develop;

import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Unmatched;

/** The commands for developers. {@code dev.bourse.cli.Bourse} lists them with all others. */
@Command(name = "bourse")
public final class Develop {
    /** The commands, in the order of the help. */
    public static final List<Class<?>> COMMANDS = List.of(
            Build.class,
            Env.class,
            TestCommand.class,
            Format.class,
            Docs.class,
            Release.class,
            Bench.class,
            Chaos.class,
            Screenshots.class);

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;

    private Develop() {}

    /** Runs one of {@link #COMMANDS}. A failure is one line on the standard error, and exit code 1. */
    public static void main(String[] arguments) {
        CommandLine program = new CommandLine(new Develop());
        COMMANDS.forEach(command -> program.addSubcommand(new CommandLine(command)));
        program.setParameterExceptionHandler((wrong, given) -> fail(wrong));
        program.setExecutionExceptionHandler((failure, command, parsed) -> fail(failure));
        System.exit(program.execute(arguments));
    }

    private static int fail(Exception failure) {
        Throwable cause = failure instanceof ExecutionException ? failure.getCause() : null;
        tell(String.valueOf((cause == null ? failure : cause).getMessage()));
        return 1;
    }

    static void tell(String line) {
        System.err.println("bourse: " + line);
    }

    @Command(
            name = "build",
            description = "Build all jars, including a fat jar for each verticle group, and run the linters.")
    static final class Build implements Callable<Integer> {
        @Parameters(
                paramLabel = "GROUP",
                description = "Build only these groups' fat jars, such as data or state, and skip the linters.")
        List<String> groups = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            return groups.isEmpty() ? tree.buildAll("lint") : new FatJars(tree).build(groups);
        }
    }

    @Command(
            name = "env",
            description = "Print shell commands that put the JDK, Maven and Node.js that Bourse uses on the PATH."
                    + " Apply them with: eval \"$(./bourse env)\"")
    static final class Env implements Runnable {
        /** The script has already chosen this JDK, and put the other tools on this process's PATH. */
        @Override
        public void run() {
            String jdk = System.getProperty("java.home");
            export("JAVA_HOME", jdk);
            export("PATH", jdk + "/bin:" + System.getenv("PATH"));
        }

        private static void export(String variable, String value) {
            System.out.println("export " + variable + "='" + value.replace("'", "'\\''") + "'");
        }
    }

    @Command(name = "format", description = "Format all source files and report Checkstyle violations.")
    static final class Format implements Callable<Integer> {
        @Option(names = "--check", description = "Fail if a file is not formatted, without changing it.")
        boolean check;

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            int page = tree.run("webroot", List.of("node", "build/maven.mjs", check ? "format-check" : "format"));
            String goals = "spotless:" + (check ? "check" : "apply") + " checkstyle:check";
            return page | tree.run(".", Workspace.maven("-q -N -Plint " + goals));
        }
    }

    @Command(name = "docs", description = "Build the documentation site in docs/target/site.")
    static final class Docs implements Callable<Integer> {
        @Option(names = "--serve", description = "Serve the site locally until you press Ctrl-C.")
        boolean serve;

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            int code = tree.run("docs", Workspace.BUILD_SITE);
            if (code == 0) {
                tell("the site is in " + tree.root().resolve("docs/target/site"));
            }
            return code == 0 && serve ? tree.run("docs", List.of("npm", "run", "--silent", "serve")) : code;
        }
    }

    @Command(
            name = "release",
            description = "Build the release archives, container image and client packages in target/release.")
    static final class Release implements Callable<Integer> {
        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            int code = tree.buildAll("release");
            if (code == 0) {
                tell("the release is in " + tree.root().resolve("target/release"));
            }
            return code;
        }
    }

    @Command(name = "screenshots", description = "Take the screenshots for the documentation.")
    static final class Screenshots implements Callable<Integer> {
        @Option(names = "--all", description = "Capture every panel in every theme.")
        boolean all;

        @Option(names = "--seconds", paramLabel = "N", description = "Let the market run for this many seconds first.")
        int seconds;

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            tree.export("BOURSE_CHROMIUM", Installer.ofThisUser(Develop::tell).provide(Programs.CHROMIUM));
            List<String> command = new ArrayList<>(List.of("node", "build/maven.mjs", "tool", "screenshots"));
            command.addAll(all ? List.of("--all") : List.of());
            command.addAll(seconds > 0 ? List.of("--seconds=" + seconds) : List.of());
            return tree.run("webroot", command);
        }
    }

    @Command(name = "bench", description = "Run a benchmark. See 'bench --help' for a list.")
    static final class Bench extends Tool {
        Bench() {
            super("bench");
        }
    }

    @Command(name = "chaos", description = "Kill, pause and disconnect processes under load, and verify the results.")
    static final class Chaos extends Tool {
        Chaos() {
            super("chaos");
        }
    }

    /**
     * A command with a jar of its own, so that its libraries stay out of a release. The script builds and starts it.
     */
    abstract static class Tool implements Callable<Integer> {
        @Unmatched
        List<String> arguments = new ArrayList<>();

        private final String name;

        Tool(String name) {
            this.name = name;
        }

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            List<String> command =
                    new ArrayList<>(List.of(tree.root().resolve("bourse").toString(), name));
            command.addAll(arguments);
            return tree.run(".", command);
        }
    }
}
