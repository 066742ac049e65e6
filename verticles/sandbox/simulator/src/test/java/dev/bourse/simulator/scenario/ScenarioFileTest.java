package dev.bourse.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdMix;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.CrowdStock;
import dev.bourse.simulator.crowd.ScenarioEvent;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioFileTest {
    private static final String WHOLE = """
        instruments:
          - symbol: ON
            name: On and On
            sector: Chips
            price: 0.250
            tick: 0.001
            lot: 10
            orderSize: 500
            activity: 0.5
            volatility: 12
            levels: 20
        crowd: {large: 1, noise: 2, informed: 3, trend: 4, depth: 5, news: 0}
        events:
          - {kind: crash, day: 2, at: 90m, for: 5m, percent: 12.5, sector: Chips, headline: Down}
        """;

    @Test
    void everyFieldIsObeyed() {
        FlowInstrument instrument = new FlowInstrument("ON", "USD", new BigDecimal("0.001"), BigDecimal.TEN, 250, true);
        ScenarioEvent crash = new ScenarioEvent(
                ScenarioEvent.Kind.CRASH,
                2,
                Duration.ofMinutes(90),
                Duration.ofMinutes(5),
                12.5,
                List.of("ON"),
                "Down");

        assertThat(ScenarioFile.parse("s.yaml", WHOLE))
                .isEqualTo(new CrowdScenario(
                        List.of(new CrowdStock(instrument, "On and On", "Chips", 0.5, 12, 50, 20)),
                        new CrowdMix(1, 2, 3, 4, 5, 0),
                        List.of(crash)));
    }

    @Test
    void withoutInstrumentsItHasTheDefaultMarket() {
        CrowdScenario scenario = ScenarioFile.parse("s.yaml", "events: [{kind: halt, at: 0s, for: 1m, sector: Banks}]");

        assertThat(scenario.stocks()).isEqualTo(CrowdScenario.standard(100).stocks());
        assertThat(scenario.events().getFirst().symbols()).hasSize(10).startsWith("BANK01");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        price: 0.250   | price: 0.2505     | 5: price must be 100 to 100000000 whole ticks of 0.001, but is 0.2505
        price: 0.250   | price: 1e99999999 | 5: price must be a number from
        price: 0.250   | cost: 0.250       | 2: the field price is missing
        levels: 20     | level: 20         | 11: the field level is not allowed here, expected one of [symbol,
        levels: 20     | levels: [20]      | 11: levels must be an integer from 3 to 100, but is not a single value
        levels: 20     | lot: 20           | 11: lot is given twice
        activity: 0.5  | activity:         | 9: activity must be a number from 0.001 to 100, but is empty
        orderSize: 500 | orderSize: 5      | 8: orderSize must be 1 to 10000 whole lots of 10, but is 5
        symbol: ON     | symbol: =ON       | 2: symbol must be
        crowd:         | mob:              | 12: The field mob is unknown
        informed: 3    | informed: 100     | 12: large and noise must together be
        kind: crash    | kind: boom        | 14: kind must be crash, squeeze, halt, news or earnings, but is 'boom'
        kind: crash    | kind: news        | 14: the field for is not allowed here
        kind: crash    | kind: halt        | 14: the field percent is not allowed here
        at: 90m        | at: 10:30         | 14: at must be a duration from 0s to 24h
        percent: 12.5  | percent: -12.5    | 14: percent must be a number from 0.01 to 90, but is '-12.5'
        sector: Chips, | symbols: [OFF],   | 14: symbols must be instruments in the scenario, but include OFF
        sector: Chips, | symbols: [],      | 14: symbols must be a list of names
        Down}          | Down              | 15: invalid YAML
        """)
    void aFaultIsRefusedWithItsLineAndReason(String right, String wrong, String message) {
        assertThatThrownBy(() -> ScenarioFile.parse("s.yaml", WHOLE.replace(right, wrong)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("s.yaml:" + message);
    }

    @Test
    void anyDamageIsReadOrRefusedWithALine() {
        SplittableRandom random = new SplittableRandom(1);
        String characters = "{}[]:,-&*!|>'\"#%\n\t 0.9ex\0";
        for (int attempt = 0; attempt < 500; attempt++) {
            StringBuilder text = new StringBuilder(WHOLE);
            text.setCharAt(random.nextInt(text.length()), characters.charAt(random.nextInt(characters.length())));
            text.setLength(random.nextBoolean() ? text.length() : random.nextInt(text.length()));
            try {
                assertThat(ScenarioFile.parse("s.yaml", text.toString()).stocks())
                        .isNotEmpty();
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageFindingMatch("^s\\.yaml:\\d+: ");
            }
        }
    }

    @Test
    void aliasesThatMultiplyAreRefusedBeforeTheyFillTheMemory() {
        StringBuilder text = new StringBuilder("a0: &a0 [x]\n");
        for (int level = 1; level < 7; level++) {
            text.append("a%d: &a%d [%sx]\n".formatted(level, level, ("*a" + (level - 1) + ",").repeat(100)));
        }

        assertThatThrownBy(() -> ScenarioFile.parse("s.yaml", text.toString())).hasMessageContaining("nested aliases");
    }

    @Test
    void aFileThatIsMissingOrNoTextIsRefused(@TempDir Path folder) throws IOException {
        Path binary = Files.write(folder.resolve("b.yaml"), new byte[] {'a', '\n', -1, 0});

        assertThatThrownBy(() -> ScenarioFile.read(binary)).hasMessageEndingWith("b.yaml:2: not valid UTF-8");
        assertThatThrownBy(() -> ScenarioFile.read(folder.resolve("none"))).hasMessageEndingWith("does not exist");
    }
}
