/**
 * Deterministic simulation of the signal pipeline, which runs the production data, state and classification code and
 * signal readers on a model of Hazelcast. A seed determines the cluster and its faults. A run fails if its states or
 * signals differ from a fault-free run.
 */
@NullMarked
package dev.bourse.chaos.analysis;

import org.jspecify.annotations.NullMarked;
