package dev.bourse.cli.configure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedRedis;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./bourse config} with a real Redis server, while no other process runs. */
@Timeout(120)
class ConfigCommandIT {
    @TempDir
    Path folder;

    private String out = "";
    private String err = "";
    private Map<String, String> environment = Map.of();

    @Test
    void valuesAreCheckedByAllGroupsAndKeptWithTheirHistory() throws IOException {
        try (EmbeddedRedis server =
                EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start()) {
            assertThat(server.pid()).isPositive();

            assertThat(config("set", "participants.rate=-1", "gateway.caller-rate=none", "data.generator.period=1"))
                    .isEqualTo(1);
            assertThat(err.lines())
                    .hasSize(3)
                    .anyMatch(line -> line.matches("bourse: participants.rate: .*'-1'.*"))
                    .anyMatch(line -> line.matches("bourse: gateway.caller-rate: .*'none'.*"))
                    .anyMatch(line -> line.matches("bourse: data.generator.period: .*'1'.*"));

            assertThat(config("set", "participants.rate=200", "log.level=debug"))
                    .isZero();
            assertThat(config("unset", "log.level")).isZero();
            assertThat(config("get")).isZero();
            assertThat(out.lines()).containsExactly("version 2", "participants.rate = 200");
            config("history");
            assertThat(out.lines().filter(line -> line.startsWith("  ")))
                    .containsExactly(
                            "  log.level: (default) -> debug",
                            "  participants.rate: (default) -> 200",
                            "  log.level: debug -> (default)");
            assertThat(config("set", "participants.rate=300", "--expect=1")).isEqualTo(1);
            assertThat(err).startsWith("bourse: the configuration is at version 2, not 1");
        }
    }

    @Test
    void anExportedConfigurationCanBeImported() throws IOException {
        Path file = folder.resolve("site.properties");
        // Each command starts the server of the folder for itself.
        config("set", "state.derived=", "participants.seed=7");
        assertThat(config("export", file.toString())).isZero();
        assertThat(Files.readAllLines(file)).contains("participants.seed=7");
        config("set", "participants.seed=8", "participants.stocks=50");

        assertThat(config("import", file.toString())).isZero();

        config("get");
        assertThat(out.lines()).containsExactly("version 3", "participants.seed = 7", "state.derived = ");
    }

    @Test
    void theEnvironmentCanNameAnotherServer() {
        try (EmbeddedRedis server =
                EmbeddedRedis.at(folder.resolve("other"), FreePorts.tcp()).start()) {
            environment = Map.of("BOURSE_REDIS_URL", server.url(), "BOURSE_NODE_NAME", "gateway-0");
            assertThat(config("set", "participants.rate=200")).isZero();

            environment = Map.of("BOURSE_REDIS_URL", "redis://:wrong@127.0.0.1:" + server.port());
            assertThat(config("get")).isEqualTo(1);
            assertThat(err)
                    .startsWith("bourse: cannot connect to Redis at 127.0.0.1:" + server.port() + ": WRONGPASS")
                    .hasLineCount(1);
        }
    }

    @Test
    void aWrongWordIsAnErrorInOneLine() {
        assertThat(config("put", "web.port=1")).isEqualTo(1);
        assertThat(err).startsWith("bourse: 'put' is not a command, ").hasLineCount(1);

        assertThat(config("set", "web.port")).isEqualTo(1);
        assertThat(err).isEqualTo("bourse: 'web.port' is not KEY=VALUE, such as participants.rate=200\n");
    }

    private int config(String... words) {
        StringWriter standard = new StringWriter();
        StringWriter errors = new StringWriter();
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.add("--redis.folder=" + folder.resolve("redis"));
        int code = CommandLines.of(new ConfigCommand(environment))
                .setOut(new PrintWriter(standard, true))
                .setErr(new PrintWriter(errors, true))
                .execute(arguments.toArray(String[]::new));
        out = standard.toString();
        err = errors.toString();
        return code;
    }
}
