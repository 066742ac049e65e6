package dev.bourse.classification.model;

import java.nio.file.Path;

/** Opens the models of one file format. Formats are found through {@link java.util.ServiceLoader}. */
public interface ModelFormat {
    /** The name of the format, such as {@code ONNX}. */
    String name();

    /**
     * Opens a model. Blocks until it is loaded.
     *
     * @throws IllegalArgumentException if the file is no such model, or if it does not follow the conventions of
     *     {@link Model}. The message says what is allowed
     */
    Model open(Path file);
}
