package dev.bourse.gateway.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputWaitersTest {
    private final OutputWaiters waiters = new OutputWaiters();
    private final List<String> continued = new ArrayList<>();

    @Test
    void callersOfOneOutputContinueInTheOrderOfTheirArrival() {
        waiters.add(8, () -> continued.add("later"));
        waiters.add(7, () -> waiters.add(7, () -> continued.add("d")));
        List.of("a", "b", "c").forEach(name -> waiters.add(7, () -> continued.add(name)));

        waiters.wake(7);

        assertThat(continued).containsExactly("a", "b", "c", "d");
    }
}
