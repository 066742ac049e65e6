package dev.bourse.market.snapshot;

import java.util.function.IntSupplier;

/**
 * The version of everything that Bourse stores or sends to its own processes, and of the rules of the exchange. One
 * number covers all formats, so that a value can be part of several of them. Release 0.2.0 has version 2.
 *
 * <p>The first change of a format or a rule after a release raises {@link #NEWEST}, and all changes until the next
 * release share that number. See {@code docs/guides/change-a-rule-or-a-format.md}.
 */
public final class DataVersion {
    /** The oldest version that this build reads. */
    public static final int OLDEST = 2;

    /**
     * The newest version that this build supports. It is not a compile-time constant, because the compiler would inline
     * it into callers.
     */
    public static final int NEWEST = Integer.parseInt("3");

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
}
