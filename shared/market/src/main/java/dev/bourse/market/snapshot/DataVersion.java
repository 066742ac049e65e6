package dev.bourse.market.snapshot;

import java.util.function.IntSupplier;

/**
 * The version of everything that Bourse stores or sends to its own processes, and of the rules of the exchange. One
 * number covers all formats, so that a value can be part of several of them. Release 0.4.0 has version 4.
 *
 * <p>The first change of a format or a rule after a release raises {@link #NEWEST}, and all changes until the next
 * release share that number. See {@code docs/guides/change-a-rule-or-a-format.md}.
 */
public final class DataVersion {
    /** The version of the first release, see {@link #requireDecodable}. */
    public static final int FIRST = 2;

    /** The oldest version whose rules this build applies, and whose snapshots it loads. */
    public static final int OLDEST = 3;

    /**
     * The oldest version whose rules the signal pipeline applies, and in which it writes. It still loads the
     * checkpoints and logs of {@link #OLDEST}, and continues them under these rules.
     */
    public static final int OLDEST_OF_PIPELINE = 4;

    /** The release that switches to {@link #OLDEST}, and is the last to replay the version before it. */
    public static final String OLDEST_RELEASE = "0.3.0";

    /** Tells an operator how to bring data from the version before {@link #OLDEST} up to date. */
    public static final String HOW_TO_UPGRADE =
            "Switch, snapshot and back up on release 0.3.0 first: start 0.3.0 without cluster.max-version"
                    + " and with --exchange.snapshot-interval=10s --gateway.snapshot-interval=10s"
                    + " --marketdata.snapshot-interval=10s --reporting.snapshot-interval=10s"
                    + " --history.snapshot-interval=10s, wait one minute after it logs 'version 3 is in force', stop"
                    + " it, and run its './bourse backup DIR'. See docs/operate/upgrade.md";

    /**
     * The newest version that this build supports. It is not a compile-time constant, because the compiler would inline
     * it into callers.
     */
    public static final int NEWEST = Integer.parseInt("5");

    private static final ScopedValue<IntSupplier> SIMULATED = ScopedValue.newInstance();
    private static volatile int ofCluster = NEWEST;

    private DataVersion() {}

    /** Returns {@link #NEWEST}, or in a simulation the newest version of the build that the running process has. */
    public static int ofBuild() {
        return SIMULATED.isBound() ? SIMULATED.get().getAsInt() : NEWEST;
    }

    /** Runs a simulation on this thread, whose processes act as builds with different newest versions. */
    public static void asBuilds(IntSupplier ofRunningProcess, Runnable simulation) {
        ScopedValue.where(SIMULATED, ofRunningProcess).run(simulation);
    }

    /**
     * Returns the version in which to write data that other processes of the cluster may read: the highest that all
     * members support. The exchange has a separate version, which is switched through its log.
     */
    public static int ofCluster() {
        return ofCluster;
    }

    /** Sets {@link #ofCluster} for the whole process. Called by the code that tracks the cluster's members. */
    public static void setOfCluster(int version) {
        ofCluster = require("the cluster", version);
    }

    /**
     * Returns the version of some data, if this build can read it.
     *
     * @param what names the data in the message, such as "the checkpoint"
     * @throws VersionException if it cannot
     */
    public static int require(String what, long version) {
        if (version < OLDEST || version > ofBuild()) {
            throw new VersionException(what, version);
        }
        return (int) version;
    }

    /**
     * Like {@link #require}, for data that outlives a version switch and needs no old rule. Formats that have never
     * changed, such as manifests, are still written with version {@link #FIRST}. Log entries and imported FIX sessions
     * keep the version in which they were written.
     */
    public static int requireDecodable(String what, long version) {
        return version >= FIRST && version < OLDEST ? (int) version : require(what, version);
    }
}
