/**
 * Measures orders through the gateway: their round trip by each protocol, beside a server that answers at once, and a
 * trading day through the whole system.
 */
@NullMarked
package dev.bourse.bench.gateway;

import org.jspecify.annotations.NullMarked;
