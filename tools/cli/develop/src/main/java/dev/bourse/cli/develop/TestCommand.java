package dev.bourse.cli.develop;

import dev.bourse.programs.ExternalProgram;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs all tests and checks, or a selection of the tests. */
@Command(
        name = "test",
        description = "Runs all tests and checks, or only the named tests, and installs the programs that they need.")
final class TestCommand implements Callable<Integer> {
    /** The jars are up to date by then. Their goals only tell Maven where they are. */
    private static final String TEST_GOALS =
            " --fail-at-end jar:jar jar:test-jar surefire:test failsafe:integration-test failsafe:verify";

    @Parameters(
            paramLabel = "TEST",
            description = "A class such as OrderBookTest, one method as CLASS#METHOD, or a folder such as"
                    + " verticles/state.")
    List<String> names = new ArrayList<>();

    @Option(names = "--quick", description = "Runs only the unit tests, which start no process.")
    boolean quick;

    @Option(
            names = "--long",
            description = "Runs the costly tests, such as those of clusters, which the suite leaves out.")
    boolean onlyLong;

    @Option(names = "--coverage", description = "Runs all tests, and reports which code they reach.")
    boolean coverage;

    @Option(names = "-D", paramLabel = "KEY=VALUE", description = "Sets a system property for the named tests.")
    List<String> properties = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (coverage && (quick || !names.isEmpty())) {
            throw new IllegalArgumentException("--coverage measures all tests, so it takes no names and no --quick");
        }
        if (onlyLong && (coverage || quick || !names.isEmpty())) {
            throw new IllegalArgumentException("--long takes no other option, and a named test runs without it");
        }
        if (names.isEmpty() && !properties.isEmpty()) {
            throw new IllegalArgumentException("-D needs the names of the tests that it is for");
        }
        Path root = new Workspace().root();
        Path file = Files.createDirectories(root.resolve("target")).resolve("test.log");
        TestCounts counts = new TestCounts();
        try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(file), true)) {
            int code = run(new Workspace(line -> {
                System.out.println(line);
                log.println(line);
                counts.read(line);
            }));
            if (code == 0 && counts.isEmpty() && names.stream().anyMatch(name -> name.contains("#"))) {
                throw new IllegalArgumentException("no test has the name " + String.join(" or ", names));
            }
            System.out.printf("%nLog: %s%nBuild: %s%n%s%n", file, code == 0 ? "SUCCESS" : "FAILURE", counts);
            return code;
        }
    }

    private int run(Workspace tree) throws IOException, InterruptedException, ExecutionException {
        if (!names.isEmpty()) {
            TestSelection selection = new TestSelection(tree.root());
            names.forEach(selection::add);
            if (quick) {
                selection.withoutIntegrationTests();
            }
            if (selection.hasIntegrationTests()) {
                providePrograms(tree);
            }
            return tree.maven(
                    "-T 2 " + selection.mavenArguments(),
                    properties.stream().map(property -> "-D" + property).toArray(String[]::new));
        }
        if (quick) {
            return tree.maven("-T 3 --fail-at-end test");
        }
        providePrograms(tree);
        if (coverage) {
            int code = tree.maven("-T 3 -Pcoverage verify");
            Develop.tell("the coverage is in " + tree.root().resolve("tools/checks/target/site/jacoco-aggregate"));
            return code;
        }
        return onlyLong ? runLong(tree) : runAll(tree);
    }

    /** One at a time, because each of them keeps a small machine busy. */
    private static int runLong(Workspace tree) throws IOException {
        int built = tree.buildAll("-Prelease jar:test-jar");
        return built != 0
                ? built
                : tree.maven("-Prelease -Dgroups=long -DforkCount=1" + TEST_GOALS.replace(" surefire:test", ""));
    }

    /**
     * Many tests wait for other processes. So four modules are tested at a time, and the sources are checked with the
     * processor time that the tests leave.
     */
    private static int runAll(Workspace tree) throws IOException, InterruptedException, ExecutionException {
        Workspace idle = tree.withLowestPriority();
        FutureTask<Integer> style = beside(() -> idle.maven("-q -N -Plint spotless:check checkstyle:check"));
        int built = tree.buildAll("-Prelease -Dpage-tests.skip=false jar:test-jar");
        if (built != 0) {
            return built | style.get();
        }
        String goals = " -DexcludedGroups=long" + TEST_GOALS;
        FutureTask<Integer> sideTests =
                beside(() -> tree.maven("-Dother-tests.skip -pl tools/chaos,tools/checks -am" + goals));
        FutureTask<Integer> site = beside(idle::buildSite);
        FutureTask<Integer> faults = beside(() -> runErrorProne(idle));
        int code = tree.maven("-T 4 -Prelease -Dside-tests.skip" + goals);
        for (FutureTask<Integer> other : List.of(sideTests, style, site, faults)) {
            code |= other.get();
        }
        Develop.tell("the tests with the tag long have not run, './bourse test --long' runs them");
        return code;
    }

    private static FutureTask<Integer> beside(Callable<Integer> work) {
        FutureTask<Integer> task = new FutureTask<>(work);
        Thread.ofPlatform().start(task);
        return task;
    }

    private static int runErrorProne(Workspace tree) throws IOException {
        return tree.maven("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Plint -Prelease -pl tools/checks/lint -am"
                + " -Dmaven.test.skip jar:jar jar:test-jar compiler:testCompile@error-prone");
    }

    /** Without the servers, nothing can be tested. The tests that need one of the others skip themselves. */
    private static void providePrograms(Workspace tree) {
        Installer installer = Installer.ofThisUser(Develop::tell);
        installer.provide(Programs.POSTGRES);
        installer.provide(Programs.REDIS);
        export(tree, "BOURSE_CHROMIUM", installer, Programs.CHROMIUM);
        export(tree, "PANDAS_PYTHON", installer, Programs.PANDAS);
        export(tree, "PYDANTIC_PYTHON", installer, Programs.PYDANTIC);
        List.of(
                        Programs.PROMTOOL,
                        Programs.QUICKFIX,
                        Programs.KUBECTL,
                        Programs.COMPOSE,
                        Programs.ACTIONLINT,
                        Programs.JQ,
                        Programs.OATHTOOL)
                .forEach(program -> tryToProvide(installer, program));
    }

    private static void export(Workspace tree, String variable, Installer installer, ExternalProgram program) {
        if (System.getenv().getOrDefault(variable, "").isEmpty()) {
            tryToProvide(installer, program).ifPresent(path -> tree.export(variable, path));
        }
    }

    private static Optional<Path> tryToProvide(Installer installer, ExternalProgram program) {
        try {
            return Optional.of(installer.provide(program));
        } catch (MissingProgramException missing) {
            Develop.tell("SOME TESTS ARE SKIPPED: " + missing.getMessage());
            return Optional.empty();
        }
    }
}
