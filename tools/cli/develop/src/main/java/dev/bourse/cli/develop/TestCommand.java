package dev.bourse.cli.develop;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.function.Predicate.not;

import dev.bourse.programs.ExternalProgram;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a {@link TestTier}, or the named tests. */
@Command(
        name = "test",
        description = "Run the unit and smoke tests, or the specified tests, installing any programs that they need.")
final class TestCommand implements Callable<Integer> {
    private static final String SEED = "bourse.seed";
    /** The slowest job takes up to twenty minutes on two cores. */
    private static final Duration DEADLINE = Duration.ofHours(1);

    private static final int PROCESSORS = Math.min(Runtime.getRuntime().availableProcessors(), 4);

    @Parameters(
            paramLabel = "TEST",
            description = "A class such as OrderBookTest, one method as CLASS#METHOD, or a path such as"
                    + " verticles/state. A path selects the unit and integration tests that cover it."
                    + " Specifying a class also runs its long tests.")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--integration",
            description = "Run the integration tests instead. If no TEST is given, also run the format,"
                    + " architecture and documentation checks.")
    boolean integration;

    @Option(
            names = "--all",
            description = "Run the unit, integration and long tests, with larger inputs and a new random seed. If"
                    + " no TEST is given, also run Error Prone and Checkstyle, and build the site and the"
                    + " release.")
    boolean all;

    @Option(names = "--coverage", description = "Report code coverage.")
    boolean coverage;

    @Option(
            names = "-D",
            paramLabel = "KEY=VALUE",
            description = "Set a system property for the tests, such as bourse.seed to reproduce an earlier run.")
    Map<String, String> properties = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Workspace tree = new Workspace();
        TestSelection selection = new TestSelection(tree.root(), tier());
        (names.isEmpty() ? List.of(".") : names).forEach(selection::add);
        if (coverage && !names.isEmpty()) {
            throw new IllegalArgumentException(
                    "--coverage measures a whole tier, so it cannot be combined with test names");
        }
        if (all) {
            properties.putIfAbsent(
                    SEED, String.valueOf(ThreadLocalRandom.current().nextInt(2, 1_000_000_000)));
            System.out.println("The seed of this run is " + properties.get(SEED));
        }
        List<String> ofTests = new ArrayList<>(List.of("bourse.all=" + all));
        properties.forEach((key, value) -> ofTests.add(key + "=" + value));
        Path logs = Files.createDirectories(tree.root().resolve("target/test-logs"));
        try (FileChannel lock = FileChannel.open(logs.resolveSibling("test.lock"), CREATE, WRITE)) {
            // The build of a second run would replace the classes of the first.
            if (lock.tryLock() == null) {
                Develop.tell("waiting for another test run in this tree");
                lock.lock();
            }
            TestReport report = newReport(logs);
            tree.beforeStop(report::interrupted);
            run(tree, new TestPlan(tree.root(), selection, ofTests, coverage), report);
            List<String> unknown =
                    selection.named().stream().filter(not(report::hasTestsOf)).toList();
            if (report.isGreen() && !unknown.isEmpty()) {
                throw new IllegalArgumentException("no test is named " + String.join(" or ", unknown));
            }
            if (report.isGreen() && report.isEmpty()) {
                throw new IllegalArgumentException("no test ran. Add --all to include the long tests");
            }
            report.finish();
            return report.isGreen() ? 0 : 1;
        }
    }

    private TestTier tier() {
        if (all && integration) {
            throw new IllegalArgumentException("--all includes --integration, so use only one of them");
        }
        if (all || integration) {
            return all ? TestTier.ALL : TestTier.INTEGRATION;
        }
        return names.isEmpty() ? TestTier.UNIT : TestTier.UNIT_AND_INTEGRATION;
    }

    /** Only a run of a whole tier deletes earlier logs, so that they remain while a single failed test is repeated. */
    private TestReport newReport(Path logs) throws IOException {
        try (Stream<Path> earlier = Files.list(logs)) {
            for (Path log : names.isEmpty() ? earlier.toList() : List.<Path>of()) {
                Files.delete(log);
            }
        }
        StringBuilder options = new StringBuilder(all ? " --all" : "");
        properties.forEach((key, value) -> options.append(" '-D%s=%s'".formatted(key, value)));
        long began = System.nanoTime();
        return new TestReport(
                logs, options.toString(), System.out::println, () -> Duration.ofNanos(System.nanoTime() - began));
    }

    /**
     * Many tests wait for other processes, so two jobs share each processor. A long test can keep a small machine busy
     * by itself, so those run afterwards, and fewer at a time.
     */
    private void run(Workspace tree, TestPlan plan, TestReport report)
            throws IOException, InterruptedException, ExecutionException {
        boolean isTier = names.isEmpty();
        try (ExecutorService slots = Executors.newFixedThreadPool(2 * PROCESSORS)) {
            System.out.println("Building what the tests need" + (isTier ? ", which takes minutes in a new clone" : ""));
            boolean checksFormat = isTier && plan.selection().tier().hasIntegrationTests();
            List<Future<?>> started = start(checksFormat ? List.of(TestPlan.FORMAT) : List.of(), slots, tree, report);
            Future<?> programs = slots.submit(() -> providePrograms(tree, plan.selection()));
            report.expect(1);
            if (!tree.build(plan.modules(), () -> run(plan.build(), tree, report))) {
                return;
            }
            if (coverage) {
                plan.deleteCoverage();
            }
            programs.get();
            started.addAll(start(isTier && all ? TestPlan.FURTHER_CHECKS : List.of(), slots, tree, report));
            started.addAll(start(plan.quickJobs(), slots, tree, report));
            await(started);
        }
        try (ExecutorService slots = Executors.newFixedThreadPool(PROCESSORS)) {
            Map<Boolean, List<TestJob>> jobs =
                    plan.longJobs().stream().collect(Collectors.partitioningBy(TestPlan::runsAlone));
            await(start(jobs.getOrDefault(false, List.of()), slots, tree, report));
            for (TestJob job : jobs.getOrDefault(true, List.of())) {
                await(start(List.of(job), slots, tree, report));
            }
            await(start(coverage ? List.of(TestPlan.COVERAGE) : List.of(), slots, tree, report));
        }
        if (coverage) {
            Develop.tell(
                    "the coverage report is in " + tree.root().resolve("tools/checks/target/site/jacoco-aggregate"));
        }
    }

    private static List<Future<?>> start(List<TestJob> jobs, ExecutorService slots, Workspace tree, TestReport report) {
        report.expect(jobs.size());
        List<Future<?>> started = new ArrayList<>();
        jobs.forEach(job -> started.add(slots.submit(() -> run(job, tree, report))));
        return started;
    }

    private static void await(List<Future<?>> jobs) throws InterruptedException, ExecutionException {
        for (Future<?> job : jobs) {
            job.get();
        }
    }

    private static boolean run(TestJob job, Workspace tree, TestReport report) throws IOException {
        TestReport.JobOutput output = report.start(job);
        return output.end(tree.run(job.folder(), job.command(), output, DEADLINE));
    }

    /** PostgreSQL and Redis are required. A test that needs any other program is skipped if that is missing. */
    private static void providePrograms(Workspace tree, TestSelection selection) {
        Installer installer = Installer.ofThisUser(Develop::tell);
        if (selection.startsPrograms()) {
            installer.provide(Programs.POSTGRES);
            installer.provide(Programs.REDIS);
            export(tree, "BOURSE_CHROMIUM", installer, Programs.CHROMIUM);
        }
        if (selection.needsAllPrograms()) {
            provideOptionalPrograms(tree, installer);
        }
    }

    private static void provideOptionalPrograms(Workspace tree, Installer installer) {
        export(tree, "PANDAS_PYTHON", installer, Programs.PANDAS);
        export(tree, "PYDANTIC_PYTHON", installer, Programs.PYDANTIC);
        export(tree, "CERTIFI_PYTHON", installer, Programs.CERTIFI);
        export(tree, "ALPACA_PYTHON", installer, Programs.ALPACA);
        List.of(
                        Programs.PROMTOOL,
                        Programs.QUICKFIX,
                        Programs.KUBECTL,
                        Programs.COMPOSE,
                        Programs.ACTIONLINT,
                        Programs.JQ,
                        Programs.OATHTOOL,
                        Programs.FAKETIME)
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
