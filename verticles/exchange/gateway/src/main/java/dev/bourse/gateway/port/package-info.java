/**
 * The interfaces through which trading code reaches the exchange and the audit log. They accept commands and audit
 * entries, and deliver committed responses and numbered outputs.
 */
@NullMarked
package dev.bourse.gateway.port;

import org.jspecify.annotations.NullMarked;
