/**
 * Reports the identity and progress of the database and Redis to the startup consistency check. After a restore, it
 * reconciles users with the exchange's accounts.
 */
@NullMarked
package dev.bourse.gateway.backoffice.restore;

import org.jspecify.annotations.NullMarked;
