package dev.bourse.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TerminalWarningsTest {

    @Test
    void onlyMarkedWarningsReachTheTerminal() {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        LoggerContext context = new LoggerContext();
        Logger log = context.getLogger("test");
        log.addAppender(Logging.terminal(context, new PrintStream(terminal, true, StandardCharsets.UTF_8)));

        log.warn("a client is slow");
        log.warn(Logging.FOR_THE_TERMINAL, "the exchange switches to version {}", 3);

        assertThat(terminal.toString(StandardCharsets.UTF_8).lines())
                .containsExactly("bourse: warning: the exchange switches to version 3");
    }
}
