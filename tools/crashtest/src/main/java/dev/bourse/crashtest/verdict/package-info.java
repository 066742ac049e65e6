/**
 * The rules of the crash test. The evidence of a run flows in: the account's history, the transcript and the program's
 * output. Findings flow out, with the fewest faults that show them.
 */
@NullMarked
package dev.bourse.crashtest.verdict;

import org.jspecify.annotations.NullMarked;
