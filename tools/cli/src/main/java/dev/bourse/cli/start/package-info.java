/**
 * The {@code run} and {@code start} commands. Depending on the arguments, they start all verticle groups in one
 * process, a single group, or a supervised cluster.
 */
@NullMarked
package dev.bourse.cli.start;

import org.jspecify.annotations.NullMarked;
