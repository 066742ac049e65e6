/**
 * Runs models in the ONNX format, which scikit-learn, PyTorch and others export. Rows of numbers flow in, classes with
 * their scores flow out.
 */
@NullMarked
package dev.bourse.classification.onnx;

import org.jspecify.annotations.NullMarked;
