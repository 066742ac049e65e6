/**
 * Tracks each bot's profit and loss. It reads executions from the gateway's model and reports a total per currency to
 * the control API.
 */
@NullMarked
package dev.bourse.sandbox.profit;

import org.jspecify.annotations.NullMarked;
