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
            description = "Shows this text.")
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
            description = "Builds all jars, with the fat jar of each verticle group, and runs the linters.")
    static final class Build implements Callable<Integer> {
        @Parameters(
                paramLabel = "GROUP",
                description = "Builds only the fat jars of these groups, such as data or state, without the linters.")
        List<String> groups = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            return groups.isEmpty() ? tree.buildAll("lint") : new FatJars(tree).build(groups);
        }
    }

    @Command(
            name = "env",
            description =
                    "Prints shell commands that put the JDK, Maven and Node.js that Bourse uses on the PATH. Apply"
                            + " them with: eval \"$(./bourse env)\"")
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

    @Command(name = "format", description = "Formats all sources, and reports what breaks the rules of Checkstyle.")
    static final class Format implements Callable<Integer> {
        @Option(names = "--check", description = "Changes nothing, and fails if a source is not formatted.")
        boolean check;

        @Override
        public Integer call() throws IOException {
            Workspace tree = new Workspace();
            int page = tree.run("webroot", List.of("node", "build/maven.mjs", check ? "format-check" : "format"));
            String goals = "spotless:" + (check ? "check" : "apply") + " checkstyle:check";
            return page | tree.run(".", Workspace.maven("-q -N -Plint " + goals));
        }
    }

    @Command(name = "docs", description = "Builds the documents as a site with search, in docs/target/site.")
    static final class Docs implements Callable<Integer> {
        @Option(names = "--serve", description = "Then serves the site on this machine until Ctrl-C.")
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
            description = "Makes the archives, the image and the clients' packages in target/release.")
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

    @Command(name = "screenshots", description = "Makes the pictures of the documents from a running Bourse.")
    static final class Screenshots implements Callable<Integer> {
        @Option(names = "--all", description = "Makes pictures of all panels in all themes.")
        boolean all;

        @Option(names = "--seconds", paramLabel = "N", description = "Lets the market run for so long first.")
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

    @Command(name = "bench", description = "Runs a benchmark. 'bench --help' lists them.")
    static final class Bench extends Tool {
        Bench() {
            super("bench");
        }
    }

    @Command(name = "chaos", description = "Kills, pauses and disconnects processes under load, and checks results.")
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
