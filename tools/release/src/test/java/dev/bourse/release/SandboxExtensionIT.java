package dev.bourse.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.bourse.cli.Bourse;
import dev.bourse.junit.SandboxExtension;
import dev.bourse.junit.SandboxExtension.TraderAccess;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The JUnit extension with a real process of this build. */
class SandboxExtensionIT {
    @RegisterExtension
    static final SandboxExtension SANDBOX = new SandboxExtension("--paused", "--seed=7");

    @RegisterExtension
    final SandboxExtension same = new SandboxExtension("--paused", "--seed=7");

    // An extension starts its program before any method of the class runs.
    static {
        String java = String.join("' '", JavaCommand.of(Bourse.class, JavaCommand.quick()));
        try {
            Path script = Files.writeString(Path.of("target", "bourse"), "#!/bin/sh\nexec '" + java + "' \"$@\"\n");
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
            System.setProperty("bourse.program", script.toString());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    @RepeatedTest(2)
    void aTestSeesItsOwnChangesAndNoneOfTheTestBefore() throws Exception {
        Instant start = SANDBOX.time();
        TraderAccess alice = SANDBOX.trader("alice");
        assertThat(account(alice)).doesNotContain("\"1234.5");

        SANDBOX.call("balance", Map.of("trader", "alice", "asset", "USDT", "amount", "1234.5"));
        SANDBOX.inject("alice", List.of(Map.of("fault", "lost-answer", "nth", 2)));
        SANDBOX.step(Duration.ofMinutes(5));

        assertThat(account(alice)).contains("\"1234.5");
        assertThat(SANDBOX.time()).isEqualTo(start.plusSeconds(300));
    }

    @Test
    void extensionsWithTheSameOptionsShareOneSandbox() {
        assertThat(same.url()).isEqualTo(SANDBOX.url());
    }

    @Test
    void aRefusalNamesWhatIsWrong() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SANDBOX.call("halt", Map.of("symbol", "NONE")))
                .withMessageContaining("NONE");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SANDBOX.trader("eve"))
                .withMessage("the trader must be one of [alice, bob], but is 'eve'");
    }

    @Test
    void theGuideShowsLinesOfThisClass() throws IOException {
        List<String> shown = String.join("", DocumentExamples.of("guides/test-suites.md", "java"))
                .lines()
                .toList();

        assertThat(Path.of("src/test/java/dev/bourse/release/SandboxExtensionIT.java"))
                .content()
                .containsSubsequence(shown);
    }

    private static String account(TraderAccess trader) throws IOException, GeneralSecurityException {
        String query = "recvWindow=60000&timestamp=" + System.currentTimeMillis();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(trader.secret().getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
        String signature = HexFormat.of().formatHex(mac.doFinal(query.getBytes(StandardCharsets.UTF_8)));
        URLConnection connection = trader.url()
                .resolve("/api/v3/account?" + query + "&signature=" + signature)
                .toURL()
                .openConnection();
        connection.setRequestProperty("X-MBX-APIKEY", trader.key());
        return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
