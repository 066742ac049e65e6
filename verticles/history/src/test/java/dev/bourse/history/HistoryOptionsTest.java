package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryOptionsTest {
    @Test
    void aQueryTimeoutThatWebWouldNotWaitForIsRefused() {
        Settings settings = Settings.of(Map.of("history.query-timeout", "30s"));

        HistoryOptions.from(settings);

        assertThat(settings.faults()).singleElement().asString().contains("history.query-timeout", "25s", "30s");
    }
}
