/**
 * Decides which member works on which partition. The view of the members flows in. Leases with epochs flow out, so that
 * a replaced owner cannot write any more.
 */
@NullMarked
package dev.bourse.platform.cluster.ownership;

import org.jspecify.annotations.NullMarked;
