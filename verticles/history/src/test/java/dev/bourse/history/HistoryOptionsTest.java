package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryOptionsTest {
    @Test
    void anExchangeWithoutTheAdapterIsToldWhichJarToRun() {
        assertThat(faultsWithoutAdapter(Map.of()))
                .singleElement()
                .asString()
                .contains("history.exchange", "bourse-exchange-history");
        assertThat(faultsWithoutAdapter(Map.of("trading.enabled", "false"))).isEmpty();
        assertThat(faultsWithoutAdapter(Map.of("history.exchange", "false"))).isEmpty();
    }

    @Test
    void aSignalServiceCannotRecordAnExchange() {
        assertThat(faultsWithoutAdapter(Map.of("trading.enabled", "false", "history.exchange", "true")))
                .singleElement()
                .asString()
                .startsWith("history.exchange: 'true' is not allowed");
    }

    private static List<String> faultsWithoutAdapter(Map<String, String> values) {
        Settings settings = Settings.of(values);
        new HistoryGroup(Optional.empty(), Optional.empty(), Optional::empty).check(settings);
        return settings.faults();
    }

    @Test
    void aQueryTimeoutThatWebWouldNotWaitForIsRefused() {
        Settings settings = Settings.of(Map.of("history.query-timeout", "30s"));

        HistoryOptions.from(settings);

        assertThat(settings.faults()).singleElement().asString().contains("history.query-timeout", "25s", "30s");
    }
}
