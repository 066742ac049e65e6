package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** The page as the remote control of a sandbox. */
class SandboxBrowserIT {
    @TestFactory
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> thePageDrivesASandboxInChromium() throws Exception {
        Sandbox sandbox = Sandbox.start(
                        SandboxOptions.DEFAULTS.withPaused(true).withSeed(1).withPage(true))
                .await();
        try {
            return BrowserSuite.runInSandbox(sandbox.url(), sandbox.token());
        } finally {
            sandbox.stop().await();
        }
    }

    @Test
    void thePageOffersEveryKindOfFault() throws IOException {
        assertThat(Files.readString(Command.ROOT.resolve("webroot/src/sandbox/faults.ts")))
                .contains(Stream.of(FaultKind.values())
                        .map(kind -> "'" + kind.word() + "'")
                        .toList());
    }
}
