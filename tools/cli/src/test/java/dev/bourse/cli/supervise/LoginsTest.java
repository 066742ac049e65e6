package dev.bourse.cli.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoginsTest {
    private final Logins logins = new Logins(
            group -> "user of " + group,
            Map.of("reporting.database-url", "role of reporting", "web.database-url", "role of web"));

    @Test
    void onlyTheProcessThatTradesHasAllLoginsToTheDatabase() {
        assertThat(environmentOf("state-1")).isEqualTo(Map.of("BOURSE_REDIS_URL", "user of state"));
        assertThat(environmentOf("web-2"))
                .isEqualTo(Map.of("BOURSE_REDIS_URL", "user of web", "BOURSE_WEB_DATABASE_URL", "role of web"));
        assertThat(environmentOf("trading-1"))
                .containsAllEntriesOf(Map.of(
                        "BOURSE_REDIS_URL", "user of gateway", "BOURSE_REPORTING_DATABASE_URL", "role of reporting"));
    }

    private Map<String, String> environmentOf(String process) {
        Map<String, String> inherited = new HashMap<>(Map.of("BOURSE_DATABASE_URL", "administrator"));
        logins.giveTo(process, inherited);
        return inherited;
    }
}
