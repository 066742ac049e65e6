package dev.bourse.crashtest.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.dialect.Dialects;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.scenario.SandboxTrader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccountRecorderIT {
    @Test
    void theOrdersOfAPersonAreNotThoseOfTheProgram() {
        Sandbox sandbox = Sandbox.start(
                        SandboxOptions.DEFAULTS.withEmptyMarket().withPaused(true))
                .await();
        try {
            SandboxTrader trader = sandbox.traders().getFirst();
            AccountRecorder recorder = new AccountRecorder(trader.account(), () -> 0, Dialects::orderIds);
            sandbox.market()
                    .observe((_, buffer, offset, length) -> recorder.onOutput(buffer, offset, length))
                    .await();

            FaultScript past =
                    FaultScript.read(List.of(Map.of("fault", "old-position"), Map.of("fault", "foreign-orders")));
            sandbox.front().inject(trader.name(), past).await();

            AccountHistory history =
                    sandbox.market().call(_ -> recorder.history()).await();
            assertThat(history.orders()).isEmpty();
            assertThat(history.moments().getLast().exposures()).singleElement().satisfies(exposure -> {
                assertThat(exposure.position()).isZero();
                assertThat(exposure.loss()).isZero();
                assertThat(exposure.orders()).isEmpty();
            });
        } finally {
            sandbox.stop().await();
        }
    }
}
