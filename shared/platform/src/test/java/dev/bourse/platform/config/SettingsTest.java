package dev.bourse.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Merges, checks and prints settings. */
class SettingsTest {
    private enum Colour {
        DARK_RED,
        BLUE
    }

    @Test
    void theCommandLineOverridesTheEnvironmentAndThatOverridesTheFile(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(folder.resolve("bourse.properties"), "web.port = 1\nweb.host = file\nweb.rate=7\n");

        Settings settings = Settings.of(SettingSources.read(
                List.of("--web.port=3", "--config", file.toString()),
                Map.of("BOURSE_WEB_PORT", "2", "BOURSE_WEB_HOST", "environment", "PATH", "/bin")));

        assertThat(settings.integer("web.port", 0, 0, 9)).isEqualTo(3);
        assertThat(settings.text("web.host", "default")).isEqualTo("environment");
        assertThat(settings.integer("web.rate", 0, 0, 9)).isEqualTo(7);
        assertThat(settings.text("web.title", "default")).isEqualTo("default");
        assertThat(settings.faults()).isEmpty();
        assertThat(settings.effective())
                .containsExactly(
                        "web.host = environment  (BOURSE_WEB_HOST)",
                        "web.port = 3  (--web.port)",
                        "web.rate = 7  (" + file + ")",
                        "web.title = default  (default)");
    }

    @Test
    void valuesHaveTypes() {
        Settings settings = Settings.of(Map.of(
                "a.long", "1_000_000",
                "a.wait", "250ms",
                "a.colour", "dark-red",
                "a.address", "[::1]:80",
                "a.list", "x, y,,z ",
                "a.flag", "true",
                "a.path", "some/where"));

        assertThat(settings.number("a.long", 0, 0, Long.MAX_VALUE)).isEqualTo(1_000_000);
        assertThat(settings.duration("a.wait", Duration.ZERO, Duration.ZERO, Duration.ofSeconds(1)))
                .isEqualTo(Duration.ofMillis(250));
        assertThat(settings.choice("a.colour", Colour.BLUE)).isEqualTo(Colour.DARK_RED);
        assertThat(settings.address("a.address", new HostPort("x", 1))).isEqualTo(new HostPort("::1", 80));
        assertThat(settings.list("a.list", List.of())).containsExactly("x", "y", "z");
        assertThat(settings.flag("a.flag", false)).isTrue();
        assertThat(settings.path("a.path", Path.of("."))).isEqualTo(Path.of("some/where"));
        assertThat(settings.faults()).isEmpty();
    }

    @Test
    void aWrongValueIsAFaultWithTheAllowedValuesAndGivesTheDefault(@TempDir Path folder) {
        Settings settings = Settings.of(Map.of(
                "a.int", "11",
                "a.text", "ten",
                "a.wait", "5",
                "a.colour", "green",
                "a.address", "nowhere",
                "a.flag", "yes",
                "a.file", folder.resolve("absent").toString()));

        assertThat(settings.integer("a.int", 3, 1, 10)).isEqualTo(3);
        assertThat(settings.integer("a.text", 4, 1, 10)).isEqualTo(4);
        assertThat(settings.duration("a.wait", Duration.ofSeconds(1), Duration.ZERO, Duration.ofMinutes(2)))
                .isEqualTo(Duration.ofSeconds(1));
        assertThat(settings.choice("a.colour", Colour.BLUE)).isEqualTo(Colour.BLUE);
        assertThat(settings.address("a.address", new HostPort("here", 1))).isEqualTo(new HostPort("here", 1));
        assertThat(settings.flag("a.flag", false)).isFalse();
        assertThat(settings.readableFile("a.file")).isEmpty();
        settings.fault("a.int", "does not go with a.text");

        assertThat(settings.faults())
                .containsExactly(
                        "a.int: must be an integer from 1 to 10, but is '11' (--a.int)",
                        "a.text: must be an integer from 1 to 10, but is 'ten' (--a.text)",
                        "a.wait: must be a duration from 0ms to 2m with a unit (ms, s, m, h, d), but is '5' (--a.wait)",
                        "a.colour: must be one of dark-red, blue, but is 'green' (--a.colour)",
                        "a.address: must be host:port with a port from 0 to 65535," + " but is 'nowhere' (--a.address)",
                        "a.flag: must be true or false, but is 'yes' (--a.flag)",
                        "a.file: must be a readable file, but is '" + folder.resolve("absent") + "' (--a.file)",
                        "a.int: does not go with a.text");
    }

    @Test
    void anUndeclaredSettingIsAFaultWithASuggestion(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("bourse.properties"), "web.hots = x\nzzz = 1\n");

        Settings settings = Settings.of(SettingSources.read(
                List.of("--web.prot=3", "--config=" + file, "--verbose"), Map.of("BOURSE_WEB_PROT", "2")));
        settings.integer("web.port", 0, 0, 9);
        settings.text("web.host", "");

        assertThat(settings.faults())
                .containsExactly(
                        "--web.prot is not known, did you mean --web.port?",
                        "--verbose is not known; --help lists the settings",
                        "web.hots in " + file + " is not known, did you mean web.host?",
                        "zzz in " + file + " is not known",
                        "environment variable BOURSE_WEB_PROT is not known, did you mean BOURSE_WEB_PORT?");
    }

    @Test
    void aSharedFileMayHaveSettingsOfOtherGroupsButTheCommandLineMayNot(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("bourse.properties"), "web.port = 1\ndata.rate = 2\n");

        Settings settings = Settings.of(SettingSources.read(
                List.of("--config=" + file, "--state.x=1"),
                Map.of("BOURSE_STATE_TICKS", "3", "BOURSE_WEB_SERVICE_HOST", "10.0.0.1", "BOURSE_DATA", "/data")));
        settings.integer("data.rate", 1, 1, 9);

        assertThat(settings.faults()).containsExactly("--state.x is not known; --help lists the settings");
    }

    @Test
    void aRemovedSettingGetsAWarningAndIsNoFaultInAnySource(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("bourse.properties"), "data.rejects.kept = 2\n");

        Settings settings = Settings.of(SettingSources.read(
                        List.of("--config=" + file, "--data.batch=7"), Map.of("BOURSE_DATA_TCP_CONNECTIONS", "3"))
                .withShared(Map.of("data.venue-timeout", "1m")));
        settings.integer("data.rate", 1, 1, 9);

        assertThat(settings.faults()).isEmpty();
        assertThat(settings.warnings())
                .containsExactly(
                        "data.batch (--data.batch) is no longer a setting and has no effect",
                        "data.rejects.kept (" + file + ") is no longer a setting and has no effect",
                        "data.tcp.connections (BOURSE_DATA_TCP_CONNECTIONS) is no longer a setting and has no effect",
                        "data.venue-timeout (configuration in Redis) is no longer a setting and has no effect");
    }

    @Test
    void noRemovedSettingIsAlsoAPresentOne() {
        assertThat(RemovedSettings.KEYS).isSorted().doesNotContainAnyElementsOf(Setting.keys());
    }

    @Test
    void aRepeatedSettingAndAnUnreadableFileAreFaults(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("bourse.properties"), "web.port = 1\nweb.port = 2\n");

        Settings twice = Settings.of(
                SettingSources.read(List.of("--web.port=1", "--web.port", "2", "--config=" + file), Map.of()));
        twice.integer("web.port", 0, 0, 9);
        Settings absent = Settings.of(SettingSources.read(List.of(), Map.of("BOURSE_CONFIG", "/nowhere/at.all")));

        assertThat(twice.faults()).containsExactly("--web.port is given twice", "web.port is given twice in " + file);
        assertThat(absent.faults())
                .containsExactly("--config /nowhere/at.all: cannot be read, specify an existing properties file");
    }

    @Test
    void secretsAreMaskedWhereverTheyArePrinted() {
        Settings settings = Settings.of(Map.of("management.token", "open sesame"));

        assertThat(settings.secret("management.token")).isEqualTo(Optional.of("open sesame"));
        assertThat(settings.secret("other.token")).isEmpty();
        assertThat(settings.effective())
                .containsExactly("management.token = ********  (--management.token)", "other.token =   (not set)");
    }

    @Test
    void anOptionWithoutAValueMeansTrue() {
        Settings settings = Settings.of(SettingSources.read(List.of("--a.flag", "--a.text", "x"), Map.of()));

        assertThat(settings.flag("a.flag", false)).isTrue();
        assertThat(settings.text("a.text", "")).isEqualTo("x");
        assertThat(settings.faults()).isEmpty();
    }

    @Test
    void keysAndPasswordsInValuesAreMaskedInFaultsAndPrintedSettings() {
        Map<String, String> shown = Map.of(
                "https://ann:hunter2@vendor.example/ticks?symbol=ACME&apikey=abc123",
                "https://********@vendor.example/ticks?symbol=ACME&apikey=********",
                "https://vendor.example/ticks?q=0a1b2c3d4e5f6a7b8c9d",
                "https://vendor.example/ticks?q=********",
                "ann:hunter2@10.0.0.1:80,bob:letmein@10.0.0.2",
                "********@10.0.0.1:80,********@10.0.0.2",
                "user=ann,password=hunter2",
                "user=ann,password=********",
                "10.0.0.1:9700,10.0.0.2:9700",
                "10.0.0.1:9700,10.0.0.2:9700");
        shown.forEach((given, masked) -> {
            Settings settings = Settings.of(Map.of("data.url", given, "data.rate", given));
            settings.text("data.url");
            settings.integer("data.rate", 1, 0, 9);
            settings.fault("data.url", "'" + given + "' is not allowed");

            assertThat(settings.effective()).contains("data.url = " + masked + "  (--data.url)");
            assertThat(settings.faults())
                    .anyMatch(fault -> fault.startsWith("data.rate: ") && fault.contains("is '" + masked + "' "))
                    .contains("data.url: '" + masked + "' is not allowed");
        });
    }
}
