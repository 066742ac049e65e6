package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessPolicyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --web.port=80                           | LOCAL   | LOCAL
            --web.host=localhost --gateway.host=::1 | LOCAL   | LOCAL
            --web.host=127.0.0.2                    | LOCAL   | LOCAL
            --management.host=0.0.0.0               | LOCAL   | LOCAL
            --web.host=0.0.0.0                      | PRIVATE | PUBLIC
            --web.host=::                           | PRIVATE | PUBLIC
            --web.host=127.example.org              | PRIVATE | PUBLIC
            --gateway.host=10.0.0.1                 | PRIVATE | PUBLIC
            --history.host=10.0.0.1                 | PRIVATE | PUBLIC
            --http.allowed-hosts=example.org        | PRIVATE | PUBLIC
            --http.trusted-proxies=127.0.0.1        | PRIVATE | PUBLIC
            --web.host=0.0.0.0 --http.access=public | PUBLIC  | PUBLIC
            --http.access=private                   | PRIVATE | PRIVATE
            """)
    void aSignalServiceIsPrivateOnceOtherHostsMayReachIt(
            String options, AccessPolicy.Mode ofSignals, AccessPolicy.Mode ofExchange) {
        Settings settings = Settings.of(SettingSources.read(List.of(options.split(" ")), Map.of()));

        assertThat(AccessPolicy.from(settings, false).mode()).isEqualTo(ofSignals);
        assertThat(AccessPolicy.from(settings, true).mode()).isEqualTo(ofExchange);
    }
}
