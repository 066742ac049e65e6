/** Renders crash test results as terminal output, an HTML report and JUnit XML. */
@NullMarked
package dev.bourse.crashtest.report;

import org.jspecify.annotations.NullMarked;
