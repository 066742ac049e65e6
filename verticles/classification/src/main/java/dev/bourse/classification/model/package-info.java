/**
 * The interfaces of trained models, so that groups can use a model without knowing its file format. Rows of numbers
 * flow in, classes flow out.
 */
@NullMarked
package dev.bourse.classification.model;

import org.jspecify.annotations.NullMarked;
