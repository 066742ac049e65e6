package dev.bourse.cli.aot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AotCacheTest {
    private static final long GIGABYTE = 1L << 30;

    @Test
    void aSimulatedMarketThatAUserStartedTrainsTheCache() {
        assertThat(AotCache.skipReason(Settings.of(Map.of("web.port", "8081")), 3 * GIGABYTE, false))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        market,                 market.yaml,       real market
        market.simulated,       false,             real market
        node.supervised,        true,              another program
        redis.url,              redis://db,        external servers
        gateway.database-url,   postgresql://db/a, external servers
        """)
    void productionSettingsPreventTheTraining(String key, String value, String reason) {
        assertThat(AotCache.skipReason(Settings.of(Map.of(key, value)), 3 * GIGABYTE, false))
                .hasValueSatisfying(text -> assertThat(text).contains(reason));
    }

    @Test
    void aTestOrASmallContainerPreventsTheTraining() {
        assertThat(AotCache.skipReason(Settings.of(Map.of()), 3 * GIGABYTE, true))
                .hasValue("a test or another program started this process");
        assertThat(AotCache.skipReason(Settings.of(Map.of()), GIGABYTE, false))
                .hasValue("it needs 2500 MB of memory in addition to the heap, but only 1024 MB are available");
    }
}
