package dev.bourse.exchange.core.sequence;

import dev.bourse.exchange.protocol.OfferVersionDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;

/**
 * Switches the version in force when all nodes can apply a newer one. Such a node repeats its offer every few seconds.
 * Offers expire, so a node that went back to its earlier build holds the switch back again. Not thread-safe.
 */
public final class VersionOffers {
    public static final long VALID_MICROS = 15_000_000;
    private static final int MAX_NODES = 9;

    private final OutputNumbering numbering;
    private final VersionInForce inForce;
    private final long[] versions = new long[MAX_NODES];
    private final long[] times = new long[MAX_NODES];

    public VersionOffers(OutputNumbering numbering, VersionInForce inForce) {
        this.numbering = numbering;
        this.inForce = inForce;
    }

    /**
     * Notes the offer of a node, and switches if it was the last one missing.
     *
     * @throws dev.bourse.market.snapshot.VersionException if the log switches to a version that this build lacks
     */
    public RejectReason offer(OfferVersionDecoder command, int versionOfSender) {
        int node = command.node();
        int nodes = command.nodes();
        if (node < 0 || node >= nodes || nodes > MAX_NODES || command.offered() != versionOfSender) {
            return RejectReason.MALFORMED;
        }
        versions[node] = command.offered();
        times[node] = numbering.timestamp;
        long common = Long.MAX_VALUE;
        for (int each = 0; each < nodes; each++) {
            common = Math.min(common, numbering.timestamp - times[each] > VALID_MICROS ? 0 : versions[each]);
        }
        numbering.send(numbering.begin().versionOffered().node(node).offered(command.offered()));
        if (common > inForce.number()) {
            switchTo(DataVersion.require("the journal from command " + numbering.commandNumber + " on", common));
        }
        return RejectReason.NULL_VAL;
    }

    /** Saves or loads the last offer of each node. */
    public void transfer(Snapshot snapshot) {
        snapshot.numbers("offered versions", versions, 0, MAX_NODES);
        snapshot.numbers("times of the offers", times, 0, MAX_NODES);
    }

    private void switchTo(int next) {
        int previous = inForce.number();
        inForce.set(next);
        numbering.send(numbering.begin().versionSwitched().previous(previous).inForce(next));
    }
}
