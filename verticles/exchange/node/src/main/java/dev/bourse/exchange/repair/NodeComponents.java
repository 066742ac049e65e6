package dev.bourse.exchange.repair;

import io.aeron.cluster.ElectionState;

/** The components of a node that use its files: archive, consensus module and service. They can run many times. */
public interface NodeComponents {
    /** Starts the components. Blocks. */
    void launch();

    /** Stops the components, so that their files can be changed. Blocks. */
    void stop();

    /** Returns the state of the consensus module. Any thread may ask. */
    Progress progress();

    /** Returns the end of a recording that is being written, or -1. Any thread may ask. */
    long recorded(long recording);

    /** Requests a snapshot, if this node is the leader. */
    void requestSnapshot();

    /** Ends the node. It does not block. */
    void end(Throwable why);

    /**
     * The state of a consensus module.
     *
     * @param committed position in the journal up to which it knows the commands to be committed
     */
    record Progress(ElectionState election, boolean leader, long committed) {
        /** The progress of a module that is not running, or is loading its snapshot. */
        public static final Progress NONE = new Progress(ElectionState.INIT, false, 0);

        boolean isElected() {
            return election == ElectionState.CLOSED;
        }
    }
}
