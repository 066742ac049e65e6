/**
 * Hosts each registered engine in one process and lets the other processes call it remotely. It accepts states from any
 * partition and returns the results.
 */
@NullMarked
package dev.bourse.classification.serving;

import org.jspecify.annotations.NullMarked;
