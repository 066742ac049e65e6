/** Assigns instruments to partitions, and partitions to members. Pure functions without access to the cluster. */
@NullMarked
package dev.bourse.platform.partition;

import org.jspecify.annotations.NullMarked;
