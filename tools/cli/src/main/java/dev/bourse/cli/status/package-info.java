/** Prints the state of a cluster as tables. The response of one process flows in, and lines of text flow out. */
@NullMarked
package dev.bourse.cli.status;

import org.jspecify.annotations.NullMarked;
