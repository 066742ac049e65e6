package dev.bourse.classification.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.classification.model.Model;
import dev.bourse.classification.model.ModelFormat;
import dev.bourse.classification.model.TextRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An engine in a common format works without Java code. */
class OnnxFormatTest {
    private static final Map<String, String> NAMES = Map.of("inputs", "last, average_1m", "classes", "UP,DOWN");
    /** The score of UP is last - average, that of DOWN is average - last. */
    private static final float[][] WEIGHTS = {{1, -1}, {-1, 1}};

    @TempDir
    Path folder;

    @Test
    void theClassIsTheOneWithTheHighestScore() throws IOException {
        Path file = LinearModel.write(folder.resolve("trend.onnx"), WEIGHTS, NAMES);
        ModelFormat format = ServiceLoader.load(ModelFormat.class).findFirst().orElseThrow();
        try (Model model = format.open(file)) {
            assertThat(model.inputs()).containsExactly("last", "average_1m");
            assertThat(model.classes()).containsExactly("UP", "DOWN");

            assertThat(TextRows.of("A 10 8", "A 8 10.5", "A 7 7").classifiedBy(model))
                    .containsExactly("UP 20000", "DOWN 25000", "UP 0");
            assertThat(TextRows.of("A 10 -", "A 10 8").classifiedBy(model))
                    .containsExactly("the model's score must be a finite number, but is NaN", "UP 20000");
        }
    }

    @Test
    void aModelWithoutNamesForItsClassesIsRejected() throws IOException {
        Path file = LinearModel.write(folder.resolve("trend.onnx"), WEIGHTS, Map.of());
        assertThatThrownBy(() -> new OnnxFormat().open(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the property 'classes' is missing, expected two or more comma-separated names");
    }

    @Test
    void aFileThatWasCutShortIsRejected() throws IOException {
        Path file = LinearModel.write(folder.resolve("trend.onnx"), WEIGHTS, NAMES);
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        assertThatThrownBy(() -> new OnnxFormat().open(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("not a valid ONNX model: ");
    }
}
