/**
 * Connects the web group to the cluster. It passes states and signals from all partitions to the client thread, and
 * forwards queries to the partition owners.
 */
@NullMarked
package dev.bourse.web.observe;

import org.jspecify.annotations.NullMarked;
