package dev.bourse.cli.develop;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.bourse.cli.develop.TestSelection.Chosen;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns a selection of tests into jobs. Maven only builds, since it would test a module after all those that it depends
 * on. The tests run in JVMs of their own, which start with {@code TestLauncher} of this module's test classes.
 *
 * @param properties system properties of the tests, each as {@code KEY=VALUE}
 * @param coverage whether JaCoCo records the code that the tests reach
 */
record TestPlan(Path root, TestSelection selection, List<String> properties, boolean coverage) {
    static final TestJob FORMAT = new TestJob("format", ".", Workspace.maven("-q -N -Plint spotless:check"), "format");

    /** The checks that {@code --all} runs besides the tests. The jar goals only tell Maven where the jars are. */
    static final List<TestJob> FURTHER_CHECKS = List.of(
            new TestJob(
                    "Error Prone",
                    ".",
                    Workspace.maven("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Plint -pl tools/checks/lint -am"
                            + " -Dmaven.test.skip jar:jar jar:test-jar compiler:testCompile@error-prone"),
                    "build"),
            new TestJob("Checkstyle", ".", Workspace.maven("-q -N -Plint checkstyle:check"), "format"),
            new TestJob("site", "docs", Workspace.BUILD_SITE, "docs"));

    static final TestJob COVERAGE = new TestJob(
            "coverage", ".", Workspace.maven("-q -Pcoverage -DskipTests -Dfat-jars.skip verify"), "test --coverage");

    private static final TestJob PAGE =
            new TestJob("webroot", "webroot", List.of("build/maven.sh", "test"), "test webroot/test/unit");
    private static final TestJob PAGE_CHECKS = new TestJob(
            "webroot format and types", "webroot", List.of("build/maven.sh", "check"), "test webroot/test/unit");
    private static final String LAUNCHER_MODULE = "tools/cli/develop";
    private static final String CLASS_PATH = "target/test.classpath";

    /** The modules of the chosen tests. */
    List<String> modules() {
        return Stream.concat(
                        selection.quickTests().stream().map(Chosen::module),
                        selection.hasPage() ? Stream.of(LAUNCHER_MODULE, "webroot") : Stream.of(LAUNCHER_MODULE))
                .distinct()
                .toList();
    }

    /**
     * Builds {@link #modules} and their dependencies. Only integration tests get third-party clients, which Maven
     * installs in the phase {@code pre-integration-test}. Only long tests get the fat jars and the release.
     */
    TestJob build() {
        String arguments = String.join(
                " ",
                "-q -T 1C -DskipTests",
                selection.needsAllPrograms() ? "pre-integration-test" : "package",
                "dependency:build-classpath -Dmdep.outputFile=" + CLASS_PATH,
                selection.longTests().isEmpty() ? "-Dfat-jars.skip" : "-Prelease",
                coverage ? "-Pcoverage" : "",
                "-am -pl " + String.join(",", modules()));
        return new TestJob("build", ".", Workspace.maven(arguments), "test");
    }

    /** The jobs of the tests without the tag {@code long}. They read what {@link #build} has written. */
    List<TestJob> quickJobs() throws IOException {
        List<TestJob> jobs = jobs(selection.quickTests(), false);
        if (selection.hasPage() && selection.tier().hasUnitTests()) {
            jobs.add(jobs.size() / 2, PAGE);
        }
        if (selection.hasPage() && selection.tier().hasIntegrationTests()) {
            jobs.add(jobs.size() / 2, PAGE_CHECKS);
        }
        return jobs;
    }

    /** Deletes the coverage data of earlier runs, which the report would otherwise include. */
    void deleteCoverage() throws IOException {
        try (Stream<Path> files =
                Files.find(root, 5, (file, _) -> file.toString().matches(".*/target/[^/]+\\.exec"))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }

    /** The jobs of the tests with the tag {@code long}. */
    List<TestJob> longJobs() throws IOException {
        return jobs(selection.longTests(), true);
    }

    /**
     * Whether a long job starts whole clusters. Two of those on a small machine starve each other until both time out.
     */
    static boolean runsAlone(TestJob longJob) {
        return List.of("tools/chaos", "tools/checks").contains(longJob.folder());
    }

    /** The modules that take longest come first, so that no processor is idle at the end. */
    private List<TestJob> jobs(List<Chosen> tests, boolean isLong) throws IOException {
        record Part(TestJob job, int forks, int bytes) {}
        List<Part> parts = new ArrayList<>();
        Map<String, List<Chosen>> modules = tests.stream().collect(groupingBy(Chosen::module, TreeMap::new, toList()));
        for (Map.Entry<String, List<Chosen>> module : modules.entrySet()) {
            List<Chosen> classes = module.getValue();
            int forkCount = Integer.parseInt(property(module.getKey(), "forkCount"));
            int forks = Math.min(forkCount, classes.size());
            for (int fork = 0; fork < forks; fork++) {
                List<Chosen> own = IntStream.iterate(fork, i -> i < classes.size(), i -> i + forks)
                        .mapToObj(classes::get)
                        .toList();
                String name = module.getKey() + (isLong ? " long" : "") + (forks > 1 ? " " + (fork + 1) : "");
                int bytes = own.stream().mapToInt(Chosen::bytes).sum();
                parts.add(new Part(job(name, module.getKey(), own, isLong), forks, bytes));
            }
        }
        parts.sort(Comparator.comparingInt(Part::forks)
                .thenComparingInt(Part::bytes)
                .reversed());
        return new ArrayList<>(parts.stream().map(Part::job).toList());
    }

    private TestJob job(String name, String module, List<Chosen> classes, boolean isLong) throws IOException {
        Path target = root.resolve(module).resolve("target");
        String libraries = Files.readString(root.resolve(module).resolve(CLASS_PATH));
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String flags : List.of("jvm.opens", "jvm.tests", "jvm.compilers")) {
            command.addAll(List.of(property(module, flags).strip().split("\\s+")));
        }
        if (coverage) {
            command.add(agent(libraries, target.resolve(TestReport.fileName(name) + ".exec")));
        }
        command.add("-Dbourse.root=" + root);
        properties.forEach(property -> command.add("-D" + property));
        command.add("-cp");
        command.add(String.join(
                File.pathSeparator,
                target.resolve("test-classes").toString(),
                target.resolve("classes").toString(),
                libraries,
                root.resolve(LAUNCHER_MODULE).resolve("target/test-classes").toString()));
        command.add(TestPlan.class.getPackageName() + ".TestLauncher");
        command.add(isLong ? "long" : "!long");
        classes.forEach(chosen -> command.add(chosen.selector()));
        return new TestJob(name, module, command, "test " + module);
    }

    /** The profile {@code coverage} puts the agent among the libraries. */
    private static String agent(String libraries, Path file) {
        String jar = Stream.of(libraries.split(File.pathSeparator))
                .filter(library -> library.contains("org.jacoco.agent"))
                .findFirst()
                .orElseThrow();
        return "-javaagent:" + jar + "=includes=dev.bourse.*,append=false,destfile=" + file;
    }

    /** A property of a module's pom or else of the root's, so that the tests run here as they do with Maven. */
    private String property(String module, String name) throws IOException {
        String poms =
                Files.readString(root.resolve(module).resolve("pom.xml")) + Files.readString(root.resolve("pom.xml"));
        Matcher element =
                Pattern.compile("<" + Pattern.quote(name) + ">([^<]*)<").matcher(poms);
        if (!element.find()) {
            throw new IOException("pom.xml lacks the property " + name);
        }
        return element.group(1);
    }
}
