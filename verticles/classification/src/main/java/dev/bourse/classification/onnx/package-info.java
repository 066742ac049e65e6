/**
 * Runs ONNX models, such as those exported by scikit-learn or PyTorch. It takes rows of numbers and returns classes
 * with scores.
 */
@NullMarked
package dev.bourse.classification.onnx;

import org.jspecify.annotations.NullMarked;
