package dev.bourse.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of the shared configuration reach the parts of a running process that follow them. */
class LiveSettingsTest {
    private static final String RATE = "participants.rate";

    private final List<Integer> rates = new ArrayList<>();

    @Test
    void aFollowerGetsItsOptionsWhenTheyChangeAndOnlyThen() {
        Settings settings = Settings.of(Map.of());
        settings.follow(LiveSettingsTest::rate, rates::add);

        settings.live().apply(Map.of(RATE, "200"));
        settings.live().apply(Map.of(RATE, "200", "web.port", "8081"));
        settings.live().apply(Map.of("web.port", "8081"));

        assertThat(rates).containsExactly(200, 100);
    }

    @Test
    void aSettingWithoutEffectCanBeRemovedButNotSet() {
        LiveSettings live = Settings.of(Map.of()).live();
        Consumer<Settings> check = settings -> settings.refuse(RATE, "because nothing is simulated");

        assertThat(live.review(Map.of(RATE, "5"), Set.of(RATE), check).faults())
                .containsExactly("participants.rate: is not allowed, because nothing is simulated");
        assertThat(live.review(Map.of(), Set.of(RATE), check).faults()).isEmpty();
    }

    @Test
    void anInvalidValueChangesNothing() {
        Settings settings = Settings.of(Map.of());
        List<String> levels = new ArrayList<>();
        settings.follow(LiveSettingsTest::rate, rates::add);
        settings.follow(read -> read.text("log.level", "info"), levels::add);

        assertThat(settings.live().apply(Map.of(RATE, "-1", "log.level", "debug")))
                .containsExactly("participants.rate: must be an integer from 0 to 1000,"
                        + " but is '-1' (configuration in Redis)");
        assertThat(rates).isEmpty();
        assertThat(levels).isEmpty();
    }

    @Test
    void aLocalSettingOverridesTheConfiguration() {
        Settings settings = Settings.of(Map.of(RATE, "7"));
        settings.follow(LiveSettingsTest::rate, rates::add);

        assertThat(settings.live().apply(Map.of(RATE, "200"))).isEmpty();

        assertThat(rates).isEmpty();
    }

    @Test
    void aLateFollowerGetsWhatHasChangedSinceTheStart() {
        Settings settings = Settings.of(Map.of());
        settings.live().apply(Map.of(RATE, "200"));

        settings.follow(LiveSettingsTest::rate, rates::add);

        assertThat(rates).containsExactly(200);
        assertThat(settings.live().keys()).containsExactly(RATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.rejects.file", "exchange.archive", "web.port", "gateway.plain", "of.a.later-release"})
    void aSettingWithoutTheMarkIsNotTakenFromTheConfiguration(String key) {
        Settings settings = Settings.of(SettingSources.read(List.of(), Map.of()).withShared(Map.of(key, "1")));

        assertThat(settings.text(key)).isEmpty();
        assertThat(SharedSettings.refusal(key, "1"))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith(key + " cannot be changed remotely"));
    }

    @Test
    void theConfigurationCanNameFeedsButNoFile() {
        assertThat(List.of("generator", "tcp, kraken:BTC/USD+ETH/USD", ""))
                .allMatch(feeds -> SharedSettings.refusal("data.feed", feeds).isEmpty());
        assertThat(List.of("/etc/passwd", "../secret", "trades.csv", "data/gateway", "tcp,/etc/passwd"))
                .allMatch(path -> SharedSettings.refusal("data.feed", path).isPresent());
    }

    @Test
    void indicatorsAndDerivedTopicsAreNotMistakenForSecrets() {
        assertThat(List.of(
                        "rsi:14@5m",
                        "macd:12:26:9@1h, bollinger:20:2.5@session,sma:5@2.5v",
                        "--state.indicators=rsi:14@5m",
                        "^SIGNAL=KO-PEP"))
                .allMatch(value ->
                        SharedSettings.refusal("state.indicators", value).isEmpty());
        assertThat(List.of(
                        "ann:1234@host",
                        "ann:1234@10.0.0.1",
                        "ann:1234@5m.example",
                        "ann:x1234@5m",
                        "rsi:14@5m,ann:1234@db:80",
                        "a?api_key=1234"))
                .allMatch(value ->
                        SharedSettings.refusal("state.indicators", value).isPresent())
                .noneMatch(value -> SecretMask.text(value).contains("1234"));
    }

    @Test
    void secretsAreNotTakenFromTheConfiguration() {
        assertThat(SharedSettings.refusal("state.derived", "https://user:password@example.org/ticks"))
                .hasValueSatisfying(reason -> assertThat(reason).startsWith("state.derived contains a secret"));
        assertThat(SharedSettings.refusal("log.levels", "dev.bourse.admin.identity.Sessions=DEBUG"))
                .isEmpty();

        Settings settings = Settings.of(Map.of());
        List<String> tokens = new ArrayList<>();
        settings.follow(read -> read.secret("management.token").orElse("none"), tokens::add);
        settings.live().apply(Map.of("management.token", "0123456789abcdef"));

        assertThat(tokens).isEmpty();
    }

    @Test
    void anInvalidValueIsAFaultAlsoWhereALocalValueOverridesIt() {
        LiveSettings live = Settings.of(Map.of(RATE, "200")).live();

        SettingsReview invalid = live.review(Map.of(RATE, "none"), Set.of(RATE), LiveSettingsTest::rate);
        SettingsReview valid = live.review(Map.of(RATE, "300"), Set.of(RATE), LiveSettingsTest::rate);

        assertThat(invalid.faults())
                .containsExactly(RATE + ": must be an integer from 0 to 1000, but is 'none' (configuration in Redis)");
        assertThat(valid.faults()).isEmpty();
        assertThat(valid.overridden()).containsOnlyKeys(RATE);
    }

    private static int rate(Settings settings) {
        return settings.integer(RATE, 100, 0, 1_000);
    }
}
