package dev.bourse.platform.cluster;

import dev.bourse.market.snapshot.DataVersion;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a test as in a cluster that still has a member of the oldest version, whose bytes the test expects. */
public final class OldestVersion implements BeforeEachCallback, AfterEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
        DataVersion.setOfCluster(DataVersion.OLDEST);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        DataVersion.setOfCluster(DataVersion.NEWEST);
    }
}
