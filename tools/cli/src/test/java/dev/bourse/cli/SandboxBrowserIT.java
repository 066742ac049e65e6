package dev.bourse.cli;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.simulator.crowd.CrowdScenario;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs the tests of the page that need no whole Bourse. The market is always the same, and moves only on request. */
class SandboxBrowserIT {
    /** As many as {@code ./bourse run} has, so that the watchlist is longer than the screen. */
    private static final int STOCKS = 100;

    @TestFactory
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    Stream<DynamicTest> thePageWorksInChromium() throws Exception {
        BrowserSuite.compile();
        Sandbox sandbox = Sandbox.start(SandboxOptions.DEFAULTS
                        .withScenario(standardStocks())
                        .withPaused(true)
                        .withSeed(1)
                        .withPage(true))
                .await();
        try {
            Map<String, String> server =
                    Map.of("BOURSE_SERVER", sandbox.url(), "BOURSE_SANDBOX_TOKEN", sandbox.token());
            return new BrowserSuite(SandboxBrowserIT.class, List.of("--without=@live"), server).run();
        } finally {
            sandbox.stop().await();
        }
    }

    private static SandboxScenario standardStocks() {
        SandboxScenario usual = SandboxScenario.usual();
        return new SandboxScenario(
                CrowdScenario.standard(STOCKS),
                Map.of(),
                usual.calendar(),
                usual.calendarSetting(),
                usual.start(),
                usual.token(),
                usual.dialectRules(),
                usual.traders(),
                /* hasMarket= */ true,
                /* hasCrowd= */ true,
                /* hasUsualInstruments= */ false,
                usual.bars());
    }
}
