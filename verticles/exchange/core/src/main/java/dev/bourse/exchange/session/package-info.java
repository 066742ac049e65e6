/**
 * Sits between the log and the core, applying command batches from many clients and producing outputs and per-client
 * responses. Retries are idempotent: a command that is resent after a failover returns the original response and is not
 * applied again.
 */
@NullMarked
package dev.bourse.exchange.session;

import org.jspecify.annotations.NullMarked;
