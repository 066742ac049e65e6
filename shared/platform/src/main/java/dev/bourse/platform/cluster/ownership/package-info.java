/**
 * Assigns partitions to members based on the membership view. Ownership is granted as a lease with an epoch, which
 * fences off writes from a previous owner.
 */
@NullMarked
package dev.bourse.platform.cluster.ownership;

import org.jspecify.annotations.NullMarked;
