/**
 * Cluster-wide shared data, such as the instruments. A change on any member is delivered to listeners on every member.
 */
@NullMarked
package dev.bourse.platform.cluster.registry;

import org.jspecify.annotations.NullMarked;
