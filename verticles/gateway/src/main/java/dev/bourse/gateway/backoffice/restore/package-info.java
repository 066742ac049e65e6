/**
 * Presents the stores of the back office to the check at the start. The identity and progress of the database and Redis
 * flow in. After a restore, the repairs that make users and accounts agree again flow out.
 */
@NullMarked
package dev.bourse.gateway.backoffice.restore;

import org.jspecify.annotations.NullMarked;
