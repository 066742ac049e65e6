package dev.bourse.cli.develop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the names that a user gives to the jobs that run. */
class TestSelectionTest {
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
                "tools/cli/src/test/java/c/RunIT.java")) {
            write(file, "void matches() {}");
        }
        write("tools/cli/src/test/java/c/FatJarIT.java", "@Tag(\"long\")\nclass FatJarIT {}");
        for (String module : List.of("verticles/exchange/core", "verticles/state", "tools/cli")) {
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
        TestPlan plan = plan("OrderBookTest#matches", false);

        assertThat(plan.build(false).command())
                .contains("-Dfat-jars.skip")
                .endsWith("-am", "-pl", "verticles/exchange/core,tools/cli/develop");
        assertThat(tests(plan.quickJobs())).containsExactly("verticles/exchange/core: !long a.OrderBookTest#matches");
        assertThat(plan.quickJobs().getFirst().command()).contains("--opens", "-ea", "-Xmx2g", "-Dkey=a value");
        assertThat(plan.selection().hasIntegrationTests()).isFalse();
    }

    @Test
    void theDefaultTierHasEachClassOnceAndNoLongTest() throws IOException {
        TestPlan plan = plan(".", false);

        assertThat(tests(plan.quickJobs()))
                .containsExactly(
                        "tools/cli 1: !long c.FatJarIT c.RunIT",
                        "tools/cli 2: !long c.HelpTest",
                        "webroot: test",
                        "verticles/state: !long b.StateIT b.WindowTest",
                        "verticles/exchange/core: !long a.OrderBookTest");
        assertThat(plan.longJobs()).isEmpty();
        assertThat(plan.build(true).command()).contains("-Dfat-jars.skip").doesNotContain("-Prelease", "-pl");
    }

    @Test
    void allAddsTheLongTestsAndWhatTheyNeed() throws IOException {
        TestPlan plan = plan(".", true);

        assertThat(tests(plan.quickJobs())).isEqualTo(tests(plan(".", false).quickJobs()));
        assertThat(tests(plan.longJobs())).containsExactly("tools/cli long: long c.FatJarIT");
        assertThat(plan.build(true).command()).contains("-Prelease").doesNotContain("-Dfat-jars.skip");
    }

    @Test
    void aLongClassRunsIfItIsNamedButNotIfItsFolderIs() throws IOException {
        assertThat(tests(plan("FatJarIT", false).longJobs())).containsExactly("tools/cli long: long c.FatJarIT");
        assertThat(plan("./tools/cli/", false).longJobs()).isEmpty();
    }

    @Test
    void anInheritedMethodCanBeNamed() throws IOException {
        write("verticles/state/src/test/java/b/WideWindowTest.java", "class WideWindowTest extends WindowTest {}");

        assertThat(tests(plan("WideWindowTest#matches", false).quickJobs()))
                .containsExactly("verticles/state: !long b.WideWindowTest#matches");
    }

    @Test
    void thePageHasItsTestsToo() throws IOException {
        TestPlan plan = plan("clients/typescript", false);

        assertThat(plan.build(false).command()).endsWith("tools/cli/develop,webroot");
        assertThat(tests(plan.quickJobs())).containsExactly("webroot: test");
    }

    @Test
    void aSelectionThatWouldRunNothingIsRefused() {
        assertThatThrownBy(() -> plan("OrderBookTest#nope", false)).hasMessage("OrderBookTest has no method 'nope'");
        assertThatThrownBy(() -> plan("webroot/nonsense", false)).hasMessageContaining("is neither");
    }

    @Test
    void anUnknownNameIsRefusedWithSimilarOnes() {
        assertThatThrownBy(() -> plan("OrderBook", false))
                .hasMessage("'OrderBook' is neither a class of tests nor a folder with tests, did you mean"
                        + " OrderBookTest?");
    }

    private TestPlan plan(String name, boolean all) throws IOException {
        return new TestPlan(root, new TestSelection(root, all).add(name), List.of("key=a value"), false);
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
