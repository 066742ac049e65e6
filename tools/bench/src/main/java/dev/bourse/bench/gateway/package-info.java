/**
 * Measures order round trips through the gateway for each protocol against a no-op server, and a trading day end to
 * end.
 */
@NullMarked
package dev.bourse.bench.gateway;

import org.jspecify.annotations.NullMarked;
