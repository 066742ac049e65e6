package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.CommandLines;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChaosCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --short --only=calm --orders=10        | --orders does not apply to calm
        --short --only=fix-restart --seconds=9 | --seconds does not apply to fix-restart
        --short --seeds=2                      | --short does not apply to simulations
        --short --symbols=2                    | --symbols must be 5 or more, but is 2
        --seeds=2 --freqtrade=src              | --freqtrade does not apply to simulations
        --only=real-bots --hummingbot=src      | --hummingbot must be a checkout that has bin/hbot, but is 'src'
        """)
    void anOptionThatCannotBeObeyedIsRefused(String arguments, String message) {
        StringWriter errors = new StringWriter();

        int code = CommandLines.of(new ChaosCommand())
                .setErr(new PrintWriter(errors))
                .execute(arguments.split(" "));

        assertThat(code).isEqualTo(1);
        assertThat(errors.toString()).isEqualToIgnoringNewLines("bourse: " + message);
    }
}
