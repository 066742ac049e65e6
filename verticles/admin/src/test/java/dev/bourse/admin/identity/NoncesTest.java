package dev.bourse.admin.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.identity.Nonces.Verdict;
import org.junit.jupiter.api.Test;

class NoncesTest {
    private final Nonces nonces = new Nonces(1_000, 800);

    @Test
    void noncesStillExpireAfterTheClockWasSetBack() {
        nonces.add("ann", "a", "ahead", 259_200_000);

        for (int i = 0; i < 2_000; i++) {
            assertThat(nonces.add("ann", "a", "nonce " + i, i * 1_000L)).isEqualTo(Verdict.NEW);
        }
        assertThat(nonces.add("ann", "a", "ahead", 259_200_000)).isEqualTo(Verdict.REPLAYED);
    }

    @Test
    void aUserWithManyKeysNeitherFillsTheTableNorPushesOutTheNonceOfAnother() {
        nonces.add("ann", "a", "first", 0);

        for (int i = 0; i < 2_000; i++) {
            nonces.add("eve", "key " + i % 20, "nonce " + i, 1);
        }

        assertThat(nonces.add("eve", "new key", "more", 2)).isEqualTo(Verdict.NO_ROOM);
        assertThat(nonces.add("ann", "a", "first", 2)).isEqualTo(Verdict.REPLAYED);
        assertThat(nonces.add("ann", "a", "second", 2)).isEqualTo(Verdict.NEW);
        assertThat(nonces.add("eve", "new key", "more", 1_001)).isEqualTo(Verdict.NEW);
    }
}
