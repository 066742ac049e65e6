/**
 * The crash test's rules. They take the evidence from a run (account history, transcript and bot output) and produce
 * findings, each shrunk to the fewest faults that reproduce it.
 */
@NullMarked
package dev.bourse.crashtest.verdict;

import org.jspecify.annotations.NullMarked;
