/**
 * The commands {@code run} and {@code start}. Settings flow in. A process with all groups, with one group, or with a
 * supervised cluster flows out.
 */
@NullMarked
package dev.bourse.cli.start;

import org.jspecify.annotations.NullMarked;
