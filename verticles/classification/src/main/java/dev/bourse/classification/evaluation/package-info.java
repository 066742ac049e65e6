/**
 * Runs one engine, either a Java class or a trained model, over state batches from any partition and returns the
 * results. It uses no clocks, threads or frameworks.
 */
@NullMarked
package dev.bourse.classification.evaluation;

import org.jspecify.annotations.NullMarked;
