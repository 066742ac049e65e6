/**
 * The stores in PostgreSQL, which all gateways have in common. Changes of users, sessions and the audit log flow in.
 * The changes of all gateways flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.store.database;

import org.jspecify.annotations.NullMarked;
