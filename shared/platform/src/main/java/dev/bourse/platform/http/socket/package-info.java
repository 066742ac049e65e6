/**
 * The WebSocket layer shared by all APIs. Validates client messages against the contract, and sends responses, problem
 * details and live data with per-client backpressure.
 */
@NullMarked
package dev.bourse.platform.http.socket;

import org.jspecify.annotations.NullMarked;
