/**
 * Persists FIX session journals in the exchange's log. It stores requests and messages, and restores a session's state
 * in whichever process takes it over.
 */
@NullMarked
package dev.bourse.fix.store;

import org.jspecify.annotations.NullMarked;
