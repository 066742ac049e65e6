/**
 * A sandbox's initial state: instruments, calendar, simulated traders, accounts and keys. It parses scenario files into
 * validated values.
 */
@NullMarked
package dev.bourse.sandbox.scenario;

import org.jspecify.annotations.NullMarked;
