/** The {@code status} command, which fetches the cluster status from one process and prints it as tables. */
@NullMarked
package dev.bourse.cli.status;

import org.jspecify.annotations.NullMarked;
