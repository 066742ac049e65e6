/**
 * Runs the scans of pages and alerts over the newest states of all instruments. The text of a scan goes in, and its
 * best matches come out. Users take turns, and the work of each and of all together is bounded.
 */
@NullMarked
package dev.bourse.web.scan;

import org.jspecify.annotations.NullMarked;
