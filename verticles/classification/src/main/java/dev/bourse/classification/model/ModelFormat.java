package dev.bourse.classification.model;

import java.nio.file.Path;

/** Opens the models of one file format. Formats are found through {@link java.util.ServiceLoader}. */
public interface ModelFormat {
    /** The name of the format, such as {@code ONNX}. */
    String name();

    /**
     * Opens a model, blocking until it is loaded.
     *
     * @throws IllegalArgumentException if the file is not in this format or does not follow the {@link Model}
     *     conventions. The message explains what was expected
     */
    Model open(Path file);
}
