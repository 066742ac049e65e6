/**
 * Tracks cluster membership, quorum and process pauses. Turns Hazelcast events into a membership view, and provides
 * cluster calls that are safe to retry.
 */
@NullMarked
package dev.bourse.platform.cluster.member;

import org.jspecify.annotations.NullMarked;
