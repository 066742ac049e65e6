package dev.bourse.cli.analyse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BatchRelayTest {
    private final List<Integer> drained = new ArrayList<>();

    @Test
    void batchesKeepTheirOrderUntilAFailureWhichReachesTheCaller() {
        try (BatchRelay<Integer> relay = new BatchRelay<>("test", () -> 0, this::drain)) {
            assertThatThrownBy(() -> {
                        IntStream.range(0, 100).forEach(relay::exchange);
                        relay.finish(100);
                    })
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessage("the disk is full");
        }

        assertThat(drained).isEqualTo(IntStream.range(0, 50).boxed().toList());
    }

    private void drain(int batch) {
        if (batch == 50) {
            throw new UncheckedIOException("the disk is full", new IOException());
        }
        drained.add(batch);
    }
}
