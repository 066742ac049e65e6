package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Saving and loading are the same code, so a round trip cannot show that the format has changed. A stored snapshot can.
 * A new {@link ExchangeCore#VERSION} needs a file of its own, which the test writes on request.
 */
class StoredSnapshotTest {
    @Test
    void aStoredSnapshotOfThisVersionHasItsHashAndIsSavedAsTheSameBytes() throws IOException {
        String name = "/formats/" + ExchangeCore.VERSION + "/core.bin";
        if (getClass().getResource(name) == null) {
            fail(
                    Boolean.getBoolean("bourse.write.docs")
                            ? write(Path.of("src/test/resources" + name))
                            : name
                                    + " is missing, './bourse test StoredSnapshotTest -Dbourse.write.docs=true' writes"
                                    + " it");
        }
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(name), name)) {
            byte[] stored = in.readAllBytes();
            ExchangeCore core = new ExchangeCore(16);

            SnapshotBytes.restore(stored, core);

            assertThat(core.view().openOrders()).isEqualTo(35);
            assertThat(core.stateHash()).isEqualTo(1_097_597_655_673_301_720L);
            assertThat(SnapshotBytes.of(core)).isEqualTo(stored);
        }
    }

    private static String write(Path file) throws IOException {
        RandomCommands commands = new RandomCommands(1);
        ExchangeCore core = new ExchangeCore(16);
        for (int i = 0; i < 2_000; i++) {
            core.apply(commands.buffer, 0, commands.next(), commands.now, new OutputLog());
        }
        Files.createDirectories(file.getParent());
        Files.write(file, SnapshotBytes.of(core));
        return "wrote %s, now let this test expect %d open orders and the hash %d"
                .formatted(file, core.view().openOrders(), core.stateHash());
    }
}
