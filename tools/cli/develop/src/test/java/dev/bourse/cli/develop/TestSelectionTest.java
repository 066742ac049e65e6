package dev.bourse.cli.develop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.cli.develop.TestSelection.Chosen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the names that a user gives to the jobs that run. */
class TestSelectionTest {
    private static final Path REPOSITORY = Path.of(System.getProperty("bourse.root", "../../.."))
            .toAbsolutePath()
            .normalize();

    @TempDir
    Path root;

    @BeforeEach
    void aTree() throws IOException {
        for (String file : List.of(
                "verticles/exchange/core/src/test/java/a/OrderBookTest.java",
                "verticles/exchange/core/target/src/test/java/a/CopiedTest.java",
                "verticles/state/src/test/java/b/StateIT.java",
                "verticles/state/src/test/java/b/WindowTest.java",
                "verticles/state/src/test/java/b/Fixture.java",
                "clients/typescript/package.json",
                "tools/cli/src/test/java/c/HelpTest.java",
                "tools/cli/src/test/java/c/RunIT.java",
                "tools/cli/src/test/java/c/SmokeIT.java",
                "tools/checks/src/test/java/d/ArchitectureTest.java",
                "verticles/state/src/main/java/b/Window.java",
                "verticles/sandbox/binance/src/test/java/e/ProtocolTest.java",
                "verticles/sandbox/server/src/test/java/dev/bourse/sandbox/binance/OrdersIT.java",
                "verticles/sandbox/server/src/test/java/dev/bourse/sandbox/ClockIT.java",
                "LICENSE")) {
            write(file, "void matches() {}");
        }
        write("tools/cli/src/test/java/c/FatJarIT.java", "@Tag(\"long\")\nclass FatJarIT {}");
        for (String module : List.of(
                "verticles/exchange/core",
                "verticles/state",
                "verticles/sandbox/binance",
                "verticles/sandbox/server",
                "tools/cli",
                "tools/checks")) {
            write(module + "/pom.xml", module.equals("tools/cli") ? "<forkCount>2</forkCount>" : "");
            write(module + "/target/test.classpath", "library.jar");
        }
        write(
                "pom.xml",
                "<jvm.opens>--opens</jvm.opens><jvm.tests>-ea -Xmx2g</jvm.tests>"
                        + "<jvm.compilers>-Xint</jvm.compilers><forkCount>1</forkCount>");
    }

    @Test
    void aMethodBuildsItsModuleAndRunsAloneWithTheFlagsOfThePom() throws IOException {
        TestPlan plan = plan("OrderBookTest#matches");

        assertThat(plan.build().command())
                .contains("-Dfat-jars.skip")
                .endsWith("-am", "-pl", "verticles/exchange/core,tools/cli/develop");
        assertThat(tests(plan.quickJobs())).containsExactly("verticles/exchange/core: !long a.OrderBookTest#matches");
        assertThat(plan.quickJobs().getFirst().command()).contains("--opens", "-ea", "-Xmx2g", "-Dkey=a value");
        assertThat(plan.selection().startsPrograms()).isFalse();
    }

    @Test
    void theFirstTierHasTheUnitAndSmokeTestsAndBuildsAndInstallsNothingElse() throws IOException {
        TestPlan plan = plan(".", TestTier.UNIT);

        assertThat(tests(plan.quickJobs()))
                .containsExactly(
                        "tools/cli 1: !long c.HelpTest",
                        "tools/cli 2: !long c.SmokeIT",
                        "webroot: test",
                        "verticles/exchange/core: !long a.OrderBookTest",
                        "verticles/sandbox/binance: !long e.ProtocolTest",
                        "verticles/state: !long b.WindowTest");
        assertThat(plan.longJobs()).isEmpty();
        assertThat(plan.modules()).doesNotContain("tools/checks");
        assertThat(plan.build().command()).contains("package", "-Dfat-jars.skip");
        assertThat(plan.selection().startsPrograms()).isTrue();
        assertThat(plan.selection().needsAllPrograms()).isFalse();
    }

    @Test
    void theIntegrationTierHasEveryOtherItAndTheChecks() throws IOException {
        TestPlan plan = plan(".", TestTier.INTEGRATION);

        assertThat(tests(plan.quickJobs()))
                .containsExactlyInAnyOrder(
                        "tools/cli 1: !long c.FatJarIT",
                        "tools/cli 2: !long c.RunIT",
                        "tools/checks: !long d.ArchitectureTest",
                        "verticles/sandbox/server: !long dev.bourse.sandbox.ClockIT"
                                + " dev.bourse.sandbox.binance.OrdersIT",
                        "verticles/state: !long b.StateIT",
                        "webroot format and types: check");
        assertThat(plan.longJobs()).isEmpty();
        assertThat(plan.build().command()).contains("pre-integration-test", "-Dfat-jars.skip");
        assertThat(plan.selection().needsAllPrograms()).isTrue();
    }

    @Test
    void theTwoTiersOfCiRunEachClassOfTheRepositoryOnce() throws IOException {
        List<Chosen> unit = inRepository(".", TestTier.UNIT);
        List<Chosen> both = new ArrayList<>(unit);
        both.addAll(inRepository(".", TestTier.INTEGRATION));

        assertThat(both).containsExactlyInAnyOrderElementsOf(inRepository(".", TestTier.ALL));
        assertThat(unit.stream().map(Chosen::simpleName).filter(type -> type.endsWith("IT")))
                .containsExactlyInAnyOrderElementsOf(TestTier.SMOKE_TESTS);
    }

    @Test
    void allAddsTheLongTestsAndWhatTheyNeed() throws IOException {
        TestPlan plan = plan(".", TestTier.ALL);

        assertThat(tests(plan.quickJobs())).isEqualTo(tests(plan(".").quickJobs()));
        assertThat(tests(plan.longJobs())).containsExactly("tools/cli long: long c.FatJarIT");
        assertThat(plan.build().command()).contains("-Prelease").doesNotContain("-Dfat-jars.skip");
    }

    @Test
    void aLongClassRunsIfItIsNamedButNotIfItsFolderIs() throws IOException {
        assertThat(tests(plan("FatJarIT").longJobs())).containsExactly("tools/cli long: long c.FatJarIT");
        assertThat(plan("./tools/cli/").longJobs()).isEmpty();
    }

    @Test
    void aFolderAlsoRunsTheTestsThatCoverItInOtherModules() throws IOException {
        assertThat(tests(plan("verticles/sandbox/binance/").quickJobs()))
                .containsExactly(
                        "verticles/sandbox/binance: !long e.ProtocolTest",
                        "verticles/sandbox/server: !long dev.bourse.sandbox.binance.OrdersIT");
        assertThat(tests(plan("verticles/sandbox/binance/src/test").quickJobs()))
                .containsExactly("verticles/sandbox/binance: !long e.ProtocolTest");
    }

    @Test
    void productionCodeIsCoveredByTheTestsOfItsModule() throws IOException {
        for (String path : List.of("verticles/state/src/main/java/b", "verticles/state/src/main/java/b/Window.java")) {
            assertThat(tests(plan(path).quickJobs())).containsExactly("verticles/state: !long b.StateIT b.WindowTest");
        }
        assertThat(tests(plan("verticles/state", TestTier.INTEGRATION).quickJobs()))
                .containsExactly("verticles/state: !long b.StateIT");
    }

    @Test
    void theTableOfCoveringTestsNamesOnlyWhatTheRepositoryHas() throws IOException {
        TestSelection selection = new TestSelection(REPOSITORY, TestTier.ALL);

        CoveringTests.BY_FOLDER.forEach((folder, tests) -> {
            assertThat(REPOSITORY.resolve(folder)).exists();
            assertThatCode(() -> tests.forEach(selection::add)).doesNotThrowAnyException();
        });
    }

    @Test
    void anInheritedMethodCanBeNamed() throws IOException {
        write("verticles/state/src/test/java/b/WideWindowTest.java", "class WideWindowTest extends WindowTest {}");

        assertThat(tests(plan("WideWindowTest#matches").quickJobs()))
                .containsExactly("verticles/state: !long b.WideWindowTest#matches");
    }

    @Test
    void thePageHasItsTestsToo() throws IOException {
        TestPlan plan = plan("clients/typescript");

        assertThat(plan.build().command()).endsWith("tools/cli/develop,webroot");
        assertThat(tests(plan.quickJobs()))
                .containsExactlyInAnyOrder("webroot: test", "webroot format and types: check");
    }

    @Test
    void aSelectionThatWouldRunNothingIsRejected() {
        assertThatThrownBy(() -> plan("OrderBookTest#nope")).hasMessage("OrderBookTest has no method 'nope'");
        for (String name : List.of("webroot/nonsense", "..", "/", "")) {
            assertThatThrownBy(() -> plan(name)).hasMessageContaining("is neither");
        }
        assertThatThrownBy(() -> plan("LICENSE")).hasMessage("no test covers 'LICENSE'");
        assertThatThrownBy(() -> plan("verticles/exchange", TestTier.INTEGRATION))
                .hasMessage("no integration test covers 'verticles/exchange'");
    }

    @Test
    void anUnknownNameIsRejectedWithSimilarOnes() {
        assertThatThrownBy(() -> plan("OrderBook"))
                .hasMessage("'OrderBook' is neither a test class nor a path in the repository, did you mean"
                        + " OrderBookTest?");
    }

    private TestPlan plan(String name) throws IOException {
        return plan(name, TestTier.UNIT_AND_INTEGRATION);
    }

    private TestPlan plan(String name, TestTier tier) throws IOException {
        return new TestPlan(root, new TestSelection(root, tier).add(name), List.of("key=a value"), false);
    }

    private static List<Chosen> inRepository(String name, TestTier tier) throws IOException {
        return new TestSelection(REPOSITORY, tier).add(name).quickTests();
    }

    /** The name of each job, and the arguments of its program. */
    private static List<String> tests(List<TestJob> jobs) {
        return jobs.stream()
                .map(job -> job.name() + ": "
                        + String.join(" ", job.command()).replaceFirst(".*(TestLauncher|maven.sh) ", ""))
                .toList();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
