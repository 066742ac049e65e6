/**
 * Connects the bank and the identity service. The open requests of the read model flow in, and signed webhooks flow out
 * until each request is answered. The settings of a service also have the keys with which it answers.
 */
@NullMarked
package dev.bourse.gateway.backoffice.webhooks;

import org.jspecify.annotations.NullMarked;
