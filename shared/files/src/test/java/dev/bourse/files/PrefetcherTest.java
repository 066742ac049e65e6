package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class PrefetcherTest {
    private final AtomicInteger filled = new AtomicInteger();

    @Test
    void aSharedThreadOutlivesThePrefetcherAndNoLongerUsesItsSource() throws IOException {
        int filledAtClose;
        try (ExecutorService shared = Executors.newSingleThreadExecutor()) {
            try (Prefetcher<AtomicInteger> parts =
                    new Prefetcher<>(AtomicInteger::new, part -> part.set(filled.incrementAndGet()), shared)) {
                for (int number = 1; number <= 100; number++) {
                    assertThat(parts.next()).hasValue(number);
                }
            }
            filledAtClose = filled.get();
            assertThat(shared.isShutdown()).isFalse();
        }
        assertThat(filled).hasValue(filledAtClose);
    }
}
