package dev.bourse.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the examples of a document, and runs those for pandas. */
public final class DocumentExamples {
    private DocumentExamples() {}

    /** The blocks of code in a language, such as {@code sql}, of a file in {@code docs}. */
    public static List<String> of(String document, String language) throws IOException {
        Path file = Path.of(System.getProperty("bourse.root", "../.."), "docs", document);
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(file))
                .results()
                .map(example -> example.group(1))
                .toList();
    }

    /** Runs a program in a folder and returns its output. Skips the test if there is no Python with pandas. */
    public static String runWithPandas(String program, Path folder) {
        String python = System.getenv().getOrDefault("PANDAS_PYTHON", "");
        assumeTrue(!python.isEmpty(), "PANDAS_PYTHON names no Python with pandas; ./bourse test sets one up");
        Program.Result result = Program.run(new ProcessBuilder(python, "-c", program).directory(folder.toFile()));
        assertThat(result.code()).as("%s", result.text()).isZero();
        return result.text();
    }
}
