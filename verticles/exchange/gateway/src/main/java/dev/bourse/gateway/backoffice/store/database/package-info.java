/**
 * The PostgreSQL stores shared by all gateways. They persist users, sessions and the audit log, and propagate each
 * gateway's changes to the others.
 */
@NullMarked
package dev.bourse.gateway.backoffice.store.database;

import org.jspecify.annotations.NullMarked;
