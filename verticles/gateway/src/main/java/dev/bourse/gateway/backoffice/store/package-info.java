/**
 * The interfaces of what the back office stores, and the folder with the secret and the first operator's password.
 * Changes of users, sessions, alerts and parent orders flow in. The changes of all gateways flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.store;

import org.jspecify.annotations.NullMarked;
