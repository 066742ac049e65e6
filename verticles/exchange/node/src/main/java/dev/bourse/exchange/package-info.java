/**
 * Entry points for the exchange node process and its command-line tools. They read settings and arguments, and report
 * health, metrics and tool output.
 */
@NullMarked
package dev.bourse.exchange;

import org.jspecify.annotations.NullMarked;
