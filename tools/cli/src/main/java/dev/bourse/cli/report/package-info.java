/** The {@code report} command, which fetches a report from the REST API and prints it as CSV or JSON. */
@NullMarked
package dev.bourse.cli.report;

import org.jspecify.annotations.NullMarked;
