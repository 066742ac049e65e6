/**
 * What a member knows about the cluster: the other members, the quorum, and whether it was paused. Events of Hazelcast
 * flow in. A view of the members flows out, together with calls that can be repeated safely.
 */
@NullMarked
package dev.bourse.platform.cluster.member;

import org.jspecify.annotations.NullMarked;
