/**
 * The stores of the back office as the check at the start sees them. What the database and Redis say about themselves
 * flows in. Out flows the work that makes users and accounts agree again after a restore.
 */
@NullMarked
package dev.bourse.gateway.backoffice.restore;

import org.jspecify.annotations.NullMarked;
