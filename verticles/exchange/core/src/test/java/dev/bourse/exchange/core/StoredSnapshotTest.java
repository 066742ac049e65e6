package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Saving and loading are the same code, so a round trip cannot show that the format has changed. A stored snapshot can.
 * A new {@link ExchangeCore#VERSION} needs a file of its own: {@link SnapshotBytes#of} after {@link RandomCommands}.
 */
class StoredSnapshotTest {
    @Test
    void aStoredSnapshotOfThisVersionHasItsHashAndIsSavedAsTheSameBytes() throws IOException {
        String name = "/formats/" + ExchangeCore.VERSION + "/core.bin";
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(name), name)) {
            byte[] stored = in.readAllBytes();
            ExchangeCore core = new ExchangeCore(16);

            SnapshotBytes.restore(stored, core);

            assertThat(core.view().openOrders()).isEqualTo(35);
            assertThat(core.stateHash()).isEqualTo(1_097_597_655_673_301_720L);
            assertThat(SnapshotBytes.of(core)).isEqualTo(stored);
        }
    }
}
