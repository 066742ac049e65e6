/**
 * The WebSocket layer of all APIs. Messages of clients flow in and are checked against the contract. Answers, problem
 * details and live data flow out, as fast as each client reads.
 */
@NullMarked
package dev.bourse.platform.http.socket;

import org.jspecify.annotations.NullMarked;
