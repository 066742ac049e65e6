package dev.bourse.cli.develop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the samples below with the real launcher, and reads what the user would see. */
class TestReportTest {
    private final List<String> console = new ArrayList<>();

    @TempDir
    Path logs;

    private TestReport report;

    @BeforeEach
    void aReport() {
        report = new TestReport(
                logs, " --all", text -> text.lines().forEach(console::add), () -> Duration.ofSeconds(61));
        report.expect(1);
    }

    @Test
    void eachFailureComesWithItsMessageAndTheCommandThatRepeatsIt() throws IOException {
        assertThat(launch("!long", Mixed.class, "")).isFalse();

        assertThat(console)
                .contains(
                        "FAILED TestReportTest$Mixed#fails",
                        "    java.lang.IllegalStateException: the sum is wrong",
                        "  To rerun it: ./bourse test 'TestReportTest$Mixed#fails' --all",
                        "FAILED TestReportTest$Mixed#makesTests the second",
                        "  TestReportTest$Mixed: there is no printer")
                .noneMatch(line -> line.contains("java.base/"))
                .endsWith("2 passed, 2 failed, 1 skipped");
        assertThat(Files.readString(logs.resolve("some-job.log"))).contains("at java.base/");
    }

    @Test
    void aTagOrANameChoosesAmongTheMethods() throws IOException {
        assertThat(launch("long", Mixed.class, "")).isTrue();
        assertThat(console).endsWith("1 passed, 0 failed, 0 skipped");

        assertThat(launch("!long", Mixed.class, "#pass*")).isTrue();
        assertThat(console).endsWith("2 passed, 0 failed, 0 skipped");
    }

    @Test
    void aFailureOutsideOfAllTestsIsThatOfTheClass() throws IOException {
        assertThat(launch("!long", BrokenAtTheEnd.class, "")).isFalse();

        assertThat(console).contains("  ./bourse test 'TestReportTest$BrokenAtTheEnd' --all");
    }

    @Test
    void aJvmThatEndsWithinAClassHasFailedEvenWithExitCodeZero() throws IOException {
        TestReport.JobOutput output = report.start(job("."));
        output.accept("half a line" + TestReport.EVENT + "started ExitingTest ");
        output.accept(TestReport.EVENT + "hello");
        report.interrupted();

        assertThat(output.end(0)).isFalse();
        assertThat(console)
                .startsWith("Stopped: some job ExitingTest")
                .anyMatch(line -> line.startsWith("FAILED ExitingTest, whose JVM exited with code 0."));
    }

    @Test
    void aNameThatNoTestHasIsKnownAfterTheRun() throws IOException {
        launch("!long", Mixed.class, "#passes");

        assertThat(Stream.of("", "#passes", "#pass*", "#pass", "#typo*", "Up")
                        .filter(rest -> report.hasTestsOf("TestReportTest$Mixed" + rest)))
                .containsExactly("", "#passes", "#pass*");
    }

    @Test
    void aTestThatJUnitCannotRunIsAFailure() throws IOException {
        assertThat(launch("!long", WithAStaticTest.class, "")).isFalse();
    }

    @Test
    void theTestsOfNodeAreCountedAndAFailedJobShowsItsLastLines() throws IOException {
        TestReport.JobOutput output = report.start(job("webroot"));
        List.of("ℹ pass 7", "ℹ fail 1", "ℹ skipped 2", "✖ rounds down").forEach(output);
        output.end(1);
        report.finish();

        assertThat(report.isGreen()).isFalse();
        assertThat(console)
                .contains("    ✖ rounds down", "  ./bourse format --check")
                .endsWith("7 passed, 1 failed, 2 skipped");
    }

    @Test
    void aPropertyGetsTheSameValuesInEachRunWithTheSameSeed() throws IOException {
        launch("!long", Drawing.class, "");
        List<Long> first = List.copyOf(Drawing.DRAWN);
        Drawing.DRAWN.clear();
        launch("!long", Drawing.class, "");

        assertThat(Drawing.DRAWN).isEqualTo(first).hasSize(Boolean.getBoolean("bourse.all") ? 100 : 20);
    }

    private boolean launch(String tags, Class<?> sample, String method) throws IOException {
        TestReport.JobOutput output = report.start(job("."));
        TestLauncher.run(LauncherFactory.create(), tags, sample.getName() + method, output);
        boolean hasPassed = output.end(0);
        report.finish();
        return hasPassed;
    }

    private static TestJob job(String folder) {
        return new TestJob("some job", folder, List.of(), "format --check");
    }

    static class Mixed {
        @Test
        void passes() {}

        @Test
        void fails() {
            throw new IllegalStateException("the sum is wrong");
        }

        @Test
        void skips() {
            assumeTrue(false, "there is no printer");
        }

        @Test
        @Tag("long")
        void takesLong() {}

        @TestFactory
        Stream<DynamicTest> makesTests() {
            return Stream.of(dynamicTest("the first", this::passes), dynamicTest("the second", this::fails));
        }
    }

    static class BrokenAtTheEnd {
        @Test
        void passes() {}

        @AfterAll
        static void stop() {
            assertThat("running").isEqualTo("stopped");
        }
    }

    static class WithAStaticTest {
        @Test
        void passes() {}

        @Test
        @SuppressWarnings("JUnitMalformedDeclaration")
        static void neverRuns() {}
    }

    static class Drawing {
        static final List<Long> DRAWN = new ArrayList<>();

        @Property(tries = 100)
        void draws(@ForAll long value) {
            DRAWN.add(value);
        }
    }
}
