/**
 * Evaluates scan expressions for the web UI and alerts against the latest states, and returns the top matches. Users
 * are served in turn, and both per-user and total work are bounded.
 */
@NullMarked
package dev.bourse.web.scan;

import org.jspecify.annotations.NullMarked;
