/**
 * Integrates the bank and the identity service. For each pending request in the read model, it sends a signed webhook
 * and retries until the service responds. A service's settings include the keys that authenticate its responses.
 */
@NullMarked
package dev.bourse.gateway.backoffice.webhooks;

import org.jspecify.annotations.NullMarked;
