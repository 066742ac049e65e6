/**
 * The simulation of the analysis: the production classes of data, state and classification, and readers of signals, on
 * a model of Hazelcast. A seed flows in and chooses the cluster and its faults. A failure flows out if states or
 * signals differ from those of an undisturbed run.
 */
@NullMarked
package dev.bourse.chaos.analysis;

import org.jspecify.annotations.NullMarked;
