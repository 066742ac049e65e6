/**
 * Trading endpoints that place, replace and cancel orders, and query orders, executions and positions. They turn
 * requests from any protocol into exchange commands and provide the event streams.
 */
@NullMarked
package dev.bourse.gateway.trading;

import org.jspecify.annotations.NullMarked;
