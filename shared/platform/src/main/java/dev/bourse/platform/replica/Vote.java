package dev.bourse.platform.replica;

/**
 * What a disk tells a coordinator during an election.
 *
 * @param damaged whether its metadata is unreadable, so that it cannot vouch for anything
 * @param promised the disk rejects metadata from lower ballots
 * @param ballot of the coordinator that wrote its metadata, or 0 if it has none
 * @param sequence its last update
 */
public record Vote(State state, boolean damaged, long promised, long ballot, long sequence, StoreView view) {
    /**
     * Whether this disk kept working after the fork of a timeline, and so has acknowledged data that the timeline
     * lacks. One update may merely have been in flight.
     */
    public boolean hasDivergedFrom(StoreView.Timeline later) {
        long own = view.timeline().id();
        return own < later.id() && own >= later.parent() && !later.includes(own, sequence - 1);
    }

    /** Whether a disk can be written, and wants to be. */
    public enum State {
        WRITABLE,
        LEAVING,
        UNWRITABLE
    }
}
