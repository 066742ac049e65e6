/**
 * Operator console endpoints for system status, configuration and failure drills. They collect reports from all
 * processes and return JSON for the web UI.
 */
@NullMarked
package dev.bourse.gateway.backoffice.console;

import org.jspecify.annotations.NullMarked;
