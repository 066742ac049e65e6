/** {@code ./bourse report}: gets reports by REST. Options flow in, and comma-separated values or JSON flow out. */
@NullMarked
package dev.bourse.cli.report;

import org.jspecify.annotations.NullMarked;
