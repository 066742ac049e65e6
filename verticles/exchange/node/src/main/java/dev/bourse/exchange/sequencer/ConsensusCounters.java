package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.repair.NodeComponents;
import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * The state of a consensus module, for other threads. The module's own counters must not be used there: it unmaps their
 * memory whenever it ends, and the next access ends the JVM by SIGSEGV. These have a mapping of their own. Thread-safe.
 */
final class ConsensusCounters implements AutoCloseable {
    private final MappedByteBuffer mapping;
    private final AtomicCounter election;
    private final AtomicCounter module;
    private final AtomicCounter term;
    private final AtomicCounter snapshots;
    private final AtomicCounter control;
    private final AtomicCounter role;
    private final AtomicCounter committed;
    private final CountersReader all;
    private boolean closed;

    ConsensusCounters(Path driverDirectory, ConsensusModule.Context context) {
        mapping = IoUtil.mapExistingFile(
                driverDirectory.resolve(CncFileDescriptor.CNC_FILE).toFile(), "counters");
        AtomicBuffer values =
                CncFileDescriptor.createCountersValuesBuffer(mapping, CncFileDescriptor.createMetaDataBuffer(mapping));
        election = new AtomicCounter(values, context.electionStateCounter().id());
        module = new AtomicCounter(values, context.moduleStateCounter().id());
        term = new AtomicCounter(values, context.leadershipTermIdCounter().id());
        snapshots = new AtomicCounter(values, context.snapshotCounter().id());
        control = new AtomicCounter(values, context.controlToggleCounter().id());
        role = new AtomicCounter(values, context.clusterNodeRoleCounter().id());
        committed = new AtomicCounter(values, context.commitPositionCounter().id());
        all = new CountersReader(
                CncFileDescriptor.createCountersMetaDataBuffer(
                        mapping, CncFileDescriptor.createMetaDataBuffer(mapping)),
                values);
    }

    /** Returns whether the module and its service have loaded their snapshots, and have not ended. */
    synchronized boolean hasStarted() {
        long state = closed ? ConsensusModule.State.CLOSED.code() : module.get();
        return state != ConsensusModule.State.INIT.code() && state != ConsensusModule.State.CLOSED.code();
    }

    /** Returns whether the module runs and knows the leader. */
    synchronized boolean isElected() {
        return hasStarted() && election.get() == ElectionState.CLOSED.code();
    }

    /** Returns the committed position of the log, or -1 while the module knows no leader. */
    synchronized long committedUnderLeader() {
        return isElected() ? committed.get() : -1;
    }

    /** Returns how far the module is with its election and its journal. */
    synchronized NodeComponents.Progress progress() {
        if (!hasStarted()) {
            return NodeComponents.Progress.NONE;
        }
        NodeComponents.Progress progress = new NodeComponents.Progress(
                ElectionState.get(election.get()), role.get() == Cluster.Role.LEADER.code(), committed.get());
        // The counters of a module that has ended are reused by others.
        return hasStarted() && all.getCounterTypeId(committed.id()) == AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID
                ? progress
                : NodeComponents.Progress.NONE;
    }

    /** Returns the end of a recording that the archive is writing, or -1. */
    synchronized long recorded(long recording) {
        int id = closed ? -1 : RecordingPos.findCounterIdByRecording(all, recording, Aeron.NULL_VALUE);
        return id < 0 ? -1 : all.getCounterValue(id);
    }

    /** Returns whether a leadership term is that of the present leader. */
    synchronized boolean isPresent(long leadershipTerm) {
        return isElected() && term.get() == leadershipTerm;
    }

    /** Returns the number of snapshots since the start, or 0 after {@link #close}. */
    synchronized long snapshots() {
        return closed ? 0 : snapshots.get();
    }

    /** Requests a snapshot. Returns false on a follower, and while another one is taken. */
    synchronized boolean requestSnapshot() {
        return !closed && ClusterControl.ToggleState.SNAPSHOT.toggle(control);
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            IoUtil.unmap(mapping);
        }
    }
}
