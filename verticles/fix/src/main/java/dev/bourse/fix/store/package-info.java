/**
 * The journals of FIX sessions in PostgreSQL. Entries with requests and messages flow in, in one commit for all
 * sessions. The state of a session flows out to the process that takes it.
 */
@NullMarked
package dev.bourse.fix.store;

import org.jspecify.annotations.NullMarked;
