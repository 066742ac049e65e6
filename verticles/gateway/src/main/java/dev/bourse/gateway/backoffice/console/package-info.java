/**
 * The calls of the operator's console: the state of the system, its configuration and failure drills. Reports of all
 * processes flow in, and documents for the page flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.console;

import org.jspecify.annotations.NullMarked;
