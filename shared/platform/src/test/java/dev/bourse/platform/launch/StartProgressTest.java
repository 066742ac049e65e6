package dev.bourse.platform.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tells the user how far a start has come. */
class StartProgressTest {
    @Test
    void eachStepIsPrintedOnceAndAStartThatStandsStillSaysWhatItWaitsFor() {
        List<String> lines = new ArrayList<>();
        StartProgress progress = new StartProgress(lines::add);
        Optional<StartStep> listing = Optional.of(new StartStep("Listing 100 instruments", 4, 6));

        for (long millis = 0; millis <= 50_000; millis += 100) {
            progress.update(millis, millis < 20_000 ? Optional.empty() : listing, "trading");
        }

        assertThat(lines)
                .containsExactly(
                        "Still waiting for trading after 15 s",
                        "[4/6] Listing 100 instruments",
                        "Still waiting for trading after 15 s: Listing 100 instruments",
                        "Still waiting for trading after 30 s: Listing 100 instruments");
    }
}
