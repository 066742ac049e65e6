package dev.bourse.market.snapshot;

/**
 * Thrown if data has a {@link DataVersion} that this build does not read. The data is not damaged, so whoever catches
 * this must not repair, replace or delete it.
 */
public final class VersionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final long version;

    VersionException(String what, long version) {
        super(what + " has version " + version + ", but this build of Bourse reads "
                + (DataVersion.OLDEST == DataVersion.ofBuild()
                        ? "version " + DataVersion.ofBuild()
                        : "versions " + DataVersion.OLDEST + " to " + DataVersion.ofBuild())
                + (version > DataVersion.ofBuild()
                        ? ". A newer release wrote it. Start that release"
                        : version == DataVersion.OLDEST - 1
                                ? ". " + DataVersion.HOW_TO_UPGRADE
                                : ". An older build wrote it. Upgrade one release at a time"));
        this.version = version;
    }

    /** Returns whether the data is too old for this build, as opposed to too new. */
    public boolean isTooOld() {
        return version < DataVersion.OLDEST;
    }
}
