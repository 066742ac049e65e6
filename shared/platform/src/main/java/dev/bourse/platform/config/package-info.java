/**
 * Reads and validates settings from a file, the environment and the command line. Produces typed options, or a list of
 * all validation errors.
 */
@NullMarked
package dev.bourse.platform.config;

import org.jspecify.annotations.NullMarked;
