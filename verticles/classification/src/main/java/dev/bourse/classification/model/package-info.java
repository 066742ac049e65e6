/**
 * Interfaces that let other code use a trained model without depending on its file format. A model takes rows of
 * numbers and returns a class for each row.
 */
@NullMarked
package dev.bourse.classification.model;

import org.jspecify.annotations.NullMarked;
