/**
 * Storage interfaces for users, sessions, alerts and parent orders, through which a gateway writes its changes and sees
 * those of other gateways. This package also manages the directory that holds the gateway secret and the initial
 * operator password.
 */
@NullMarked
package dev.bourse.gateway.backoffice.store;

import org.jspecify.annotations.NullMarked;
