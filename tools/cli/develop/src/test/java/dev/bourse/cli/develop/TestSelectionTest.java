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
                "tools/cli/src/test/java/c/FatJarIT.java")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), "void matches() {}");
        }
    }

    @Test
    void aClassBuildsItsModuleWithoutJars() throws IOException {
        assertThat(select("OrderBookTest#matches"))
                .contains("-pl verticles/exchange/core -am -Dtest=a/OrderBookTest.java#matches ")
                .contains("-Dpage-tests.skip=true")
                .endsWith(" test");
    }

    @Test
    void aFolderRunsItsOwnTestsOfBothKinds() throws IOException {
        assertThat(select("./verticles/state/"))
                .contains("-pl verticles/state -am -Dtest=b/WindowTest.java ", "-Dit.test=b/StateIT.java ")
                .endsWith("-Dfat-jars.skip=true verify");
    }

    @Test
    void quickLeavesOutWhatMayStartAProcess() throws IOException {
        assertThat(new TestSelection(root)
                        .add("verticles")
                        .withoutIntegrationTests()
                        .mavenArguments())
                .contains("-Dtest=a/OrderBookTest.java,b/WindowTest.java ")
                .doesNotContain("StateIT");
    }

    @Test
    void theTestOfTheFatJarsGetsThem() throws IOException {
        assertThat(select("FatJarIT")).contains("-Dtest=none ", "-Dfat-jars.skip=false");
    }

    @Test
    void thePageHasItsTestsToo() throws IOException {
        assertThat(select("clients/typescript")).contains("-pl webroot ", "-Dpage-tests.skip=false");
    }

    @Test
    void aSelectionThatWouldRunNothingIsRefused() {
        assertThatThrownBy(() -> select("OrderBookTest#nope")).hasMessage("OrderBookTest has no method 'nope'");
        assertThatThrownBy(() -> select("webroot/nonsense")).hasMessageContaining("is neither");
        assertThatThrownBy(() -> new TestSelection(root).add("StateIT").withoutIntegrationTests())
                .hasMessageStartingWith("--quick runs only unit tests");
    }

    @Test
    void anUnknownNameIsRefusedWithSimilarOnes() {
        assertThatThrownBy(() -> select("OrderBook"))
                .hasMessage("'OrderBook' is neither a class of tests nor a folder with tests, did you mean"
                        + " OrderBookTest?");
    }

    @Test
    void theCountsOfModulesAreAddedAndThoseOfClassesAreNot() {
        TestCounts counts = new TestCounts();

        counts.read("[INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 0.1 s -- in a.BTest");
        counts.read("[INFO] Tests run: 5, Failures: 0, Errors: 0, Skipped: 1");
        counts.read("[ERROR] Tests run: 7, Failures: 2, Errors: 3, Skipped: 0");

        assertThat(counts).hasToString("Tests run: 12, Failures: 2, Errors: 3, Skipped: 1");
    }

    private String select(String name) throws IOException {
        return new TestSelection(root).add(name).mavenArguments();
    }
}
