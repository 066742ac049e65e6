/**
 * The journals of FIX sessions, in the log of the exchange. Entries with requests and messages flow in, and the state
 * of a session flows out to the process that takes it.
 */
@NullMarked
package dev.bourse.fix.store;

import org.jspecify.annotations.NullMarked;
