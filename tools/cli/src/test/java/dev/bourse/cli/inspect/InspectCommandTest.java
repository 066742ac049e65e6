package dev.bourse.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.StartFailure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The options of {@code ./bourse inspect --at}. */
class InspectCommandTest {
    private static final Instant NOW = Instant.parse("2026-12-22T15:00:00Z");

    @TempDir
    private Path archive = Path.of("");

    @Test
    @DisplayName("A moment and an archive are enough, and the process gets no connection to a running Bourse")
    void readsAMoment() {
        assertThat(faults(Map.of("at", "2026-12-22T15:30:05.123456+01:00", "web.port", "8200")))
                .isEmpty();
        assertThat(InspectCommand.settings(SettingSources.read(List.of("--web.port=8200"), Map.of()), archive))
                .contains("--web.port=8200", "--redis.url=", "--web.gateway=", "--cluster.join=false")
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest(name = "{0}={1}: {2}")
    @DisplayName("An invalid option is rejected with its name, its value and what is allowed")
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "at, 2026-12-22T14:30:05, \"at: must be a timestamp with a time zone\"",
                "at, yesterday, \"at: must be a timestamp with a time zone\"",
                "at, 2026-12-22T15:00:01Z, \"at: '2026-12-22T15:00:01Z' is in the future, it is now"
                        + " 2026-12-22T15:00:00Z\"",
                "sequence, -3, \"sequence: must be 1 or more, but is -3\"",
                "web.gateway, http://127.0.0.1:8090, \"web.gateway: is not allowed, because\"",
                "archive, missing, \"archive: 'missing' is not a directory, specify a node's" + " archive directory\"",
                "history, long, \"history: must be a duration from 0ms to 3650d\"",
                "to, /, \"to: '/' already exists, specify a new directory\"",
            })
    void rejectsInvalidOptions(String option, String value, String fault) {
        Map<String, String> arguments = new HashMap<>(Map.of("at", "2026-12-22T14:30:05Z"));
        arguments.put(option, value);

        assertThat(faults(arguments)).anySatisfy(found -> assertThat(found).startsWith(fault));
    }

    @Test
    @DisplayName("Exactly one moment and an archive are needed")
    void needsAMomentAndAnArchive() {
        assertThat(faults(Map.of()))
                .containsExactly("at: is required unless you specify --sequence, --order or --follow");
        assertThat(faults(Map.of("order", "7", "sequence", "8"))).hasSize(1);
        assertThat(faults(Map.of("order", "7", "archive", "")))
                .isEqualTo(List.of("archive: is not set, specify a node's archive directory (exchange.archive)"));
    }

    private List<String> faults(Map<String, String> options) {
        List<String> arguments = SettingSources.asArguments(options);
        InspectCommand command = new InspectCommand();
        List<String> settings = new CommandLine(command)
                .parseArgs(arguments.toArray(String[]::new))
                .unmatched();
        SettingSources sources = SettingSources.read(settings, Map.of("BOURSE_EXCHANGE_ARCHIVE", archive.toString()));
        StartFailure failure = catchThrowableOfType(StartFailure.class, () -> command.moment(sources, NOW));
        return failure == null
                ? List.of()
                : List.of(String.valueOf(failure.getMessage()).split("\nbourse: "));
    }
}
