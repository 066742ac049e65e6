package dev.bourse.marketdata.feed;

/** What a receiver has got from one of the senders. */
public final class FeedLine {

    final SnapshotAssembler snapshots;
    /** The highest event number of this line, -1 before the first. */
    long number = -1;

    long messages;
    long first;
    /** The timeline in the last heartbeat, 0 before the first. */
    int timeline;

    long gaps;

    FeedLine(SnapshotAssembler snapshots) {
        this.snapshots = snapshots;
    }

    /** Messages of any kind. A working line has at least one each second. */
    public long messages() {
        return messages;
    }

    /** Events that arrived on this line before any other. */
    public long first() {
        return first;
    }

    /** Gaps of this line, also those that another line filled. */
    public long gaps() {
        return gaps;
    }
}
