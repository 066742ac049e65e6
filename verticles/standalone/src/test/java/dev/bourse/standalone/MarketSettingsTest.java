package dev.bourse.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Application;
import dev.bourse.state.StateGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One switch decides between a simulated and a real market, and no other setting gets around it. */
class MarketSettingsTest {
    private static final String TOKYO = "zone Asia/Tokyo\ndays monday-friday\nsession 09:00-15:30\n";
    private static final String OFFER = """
        id,timestamp,exchange_timestamp,price,volume,action,direction
        1,1777689383000,1777689383000,70000.0,0.5,created,ask
        """;

    @TempDir
    private Path folder;

    @Test
    void onlyAMarketFileOrTheSettingMakesTheMarketReal() throws IOException {
        assertThat(MarketOptions.from(settings(List.of())).simulated()).isTrue();
        assertThat(MarketOptions.from(settings(List.of("--participants.rate=0")))
                        .simulated())
                .isTrue();
        assertThat(MarketOptions.from(settings(List.of("--market.simulated=false")))
                        .simulated())
                .isFalse();

        Settings real = withFile("assets: []");
        assertThat(MarketOptions.from(real).simulated()).isFalse();
        assertThat(real.faults()).isEmpty();
        assertThat(real.effective()).anyMatch(line -> line.matches("marketdata.open-depth\\W+false.*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --data.feed=http                          | service   | data/analysis                 | 8
        --data.feed=tcp,kraken:BTC/USD            | service   | data/analysis                 | 8
        --data.feed=http --log.folder=mine        | service   | mine                          | 64
        --data.feed=http --log.folder=            | service   |                               | 64
        --data.feed=http --cluster.join           | service   | data/cluster                  | 64
        --data.feed=pom.xml                       | service   |                               | 64
        --trading.enabled=false                   | service   |                               | 64
        --data.feed=generator                     | simulated |                               | 64
        --data.feed=http --trading.enabled        | simulated | data/analysis                 | 8
        --data.feed=http --participants.seed=7    | simulated | data/analysis                 | 8
        --data.feed=http,exchange                 | simulated | data/exchange/node-0/analysis | 8
        --data.feed=http --market.simulated=false | real      | data/analysis                 | 8
        """)
    void theFeedDeterminesTheKindOfMarketAndWhereTheAnalysisIsStored(
            String options, String kind, Path stored, int partitions) {
        Settings settings = settings(List.of(options.split(" ")));
        MarketOptions market = MarketOptions.from(settings);
        ClusterOptions cluster = ClusterOptions.from(settings, false);

        assertThat(settings.faults()).isEmpty();
        assertThat(market.real() ? "real" : market.simulated() ? "simulated" : "service")
                .isEqualTo(kind);
        assertThat(cluster.logs().folder()).isEqualTo(Optional.ofNullable(stored));
        assertThat(cluster.partitions().count()).isEqualTo(partitions);
    }

    @Test
    void aFeedInTheSharedConfigurationChangesNeitherTheKindOfMarketNorTheFolder() {
        Settings settings =
                Settings.of(SettingSources.read(List.of(), Map.of()).withShared(Map.of("data.feed", "http")));
        Application.check(settings, StandaloneApplication.groups());

        assertThat(MarketOptions.from(settings).simulated()).isTrue();
        assertThat(settings.text("log.folder")).contains("data/exchange/node-0/analysis");
    }

    @Test
    void theJarsOfOneClusterShareADefaultFolder() {
        assertThat(Application.settings(List.of(), Map.of(), new StateGroup()).text("log.folder"))
                .contains("data/cluster");
        assertThat(Application.settings(List.of("--cluster.name=b"), Map.of(), new StateGroup())
                        .text("log.folder"))
                .contains("data/cluster-b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --market.simulated=true  | market.simulated: 'true' is not allowed with --market
        --participants.rate=0    | participants.rate: is not allowed, because a real market runs no simulators
        --payments.answer=accept | payments.answer: is not allowed, because a real market runs no simulators
        --identity.answer=accept | identity.answer: is not allowed, because a real market runs no simulators
        --data.feed=generator    | data.feed: 'generator' is not allowed in a real market
        --trading.enabled=false  | trading.enabled: 'false' is not allowed with --market
        --calendar=continuous    | calendar: is not allowed, because the market file already defines the calendar
        """)
    void aRealMarketRefuses(String setting, String fault) throws IOException {
        assertThat(withFile("calendar: us-equities", setting).faults()).anyMatch(found -> found.startsWith(fault));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --participants.seed=7     | participants.seed: is not allowed, because a recording replaces
        --participants.stocks=7   | participants.stocks: is not allowed, because a recording replaces
        --participants.symbols=NO | participants.replay:
        --calendar=us-equities    | calendar: must be continuous with a recording
        --trading.enabled=false   | participants.replay: is not allowed, because trading.enabled is false
        --market.simulated=false  | participants.replay: is not allowed, because a real market runs no simulators
        """)
    void aRecordingRefuses(String setting, String fault) throws IOException {
        assertThat(replay(OFFER, setting).faults()).anyMatch(found -> found.startsWith(fault));
    }

    @Test
    void aDamagedRecordingOrScenarioIsAFaultWithItsLine() throws IOException {
        Path scenario = Files.writeString(folder.resolve("bad.yaml"), "# A comment\nweather: fine\n");

        assertThat(replay(OFFER).faults()).isEmpty();
        assertThat(replay(OFFER + "2,1777689384000,1777689384000,70000.0,many,created,ask\n")
                        .faults())
                .singleElement()
                .asString()
                .contains("participants.replay: ", "line 3");
        assertThat(settings(List.of("--participants.scenario=" + scenario)).faults())
                .anyMatch(fault -> fault.startsWith("participants.scenario: ") && fault.contains("bad.yaml:2"));
    }

    @Test
    void aFolderServesEitherTheCrowdOrOneRecording() throws IOException {
        Path exchange = Files.createDirectory(folder.resolve("exchange"));
        Files.writeString(exchange.resolve("simulation-start"), "2026-03-02T15:00:00Z");
        assertThat(replay(OFFER).faults()).singleElement().asString().contains("must not be mixed into it");

        Files.writeString(exchange.resolve("simulation-recording"), "ACME");
        for (Settings other : List.of(replay(OFFER), settings(List.of("--exchange.directory=" + exchange)))) {
            assertThat(other.faults()).singleElement().asString().contains("belongs to the recording of ACME");
        }
    }

    private Settings replay(String messages, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(more));
        arguments.add("--exchange.directory=" + folder.resolve("exchange"));
        arguments.add("--participants.replay=" + Files.writeString(folder.resolve("orders.csv"), messages));
        return settings(arguments);
    }

    @Test
    void theCalendarIsBuiltInOrAFileBesideTheMarketFileOrItsLines() throws IOException {
        Files.writeString(folder.resolve("tokyo.calendar"), TOKYO);

        assertThat(zone("calendar: us-equities")).isEqualTo("America/New_York");
        assertThat(zone("calendar: tokyo.calendar")).isEqualTo("Asia/Tokyo");
        assertThat(zone("calendar: |\n" + TOKYO.indent(2))).isEqualTo("Asia/Tokyo");
        assertThat(withFile("assets: []\ncalendar: moon").faults())
                .singleElement()
                .asString()
                .contains("market.yaml:2: the calendar must be", "but is 'moon'");
    }

    private String zone(String file) throws IOException {
        return CalendarOptions.from(withFile(file)).calendar().zone().getId();
    }

    private Settings withFile(String text, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(more));
        arguments.addAll(List.of(
                "--market",
                Files.writeString(folder.resolve("market.yaml"), text).toString()));
        return settings(arguments);
    }

    private static Settings settings(List<String> arguments) {
        return Application.settings(
                arguments,
                Map.of("BOURSE_DATABASE_URL", "postgresql://user:password@localhost/bourse"),
                StandaloneApplication.groups());
    }
}
