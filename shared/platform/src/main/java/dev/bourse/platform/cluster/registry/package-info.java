/**
 * The data that all members share, such as the instruments. Changes of any member flow in, and flow out to the
 * listeners of all members.
 */
@NullMarked
package dev.bourse.platform.cluster.registry;

import org.jspecify.annotations.NullMarked;
