package dev.bourse.admin.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import dev.bourse.platform.http.problem.Problem;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookTargetsTest {
    private static final String URL = "https://hooks.example/secret";
    private static final String NOT_PUBLIC = "The URL does not resolve to a public address";
    private static final List<Network> OWN = List.of(Network.parse("2a01:4f8:1:2::5/64"), Network.parse("5.9.1.2/26"));

    private final WebhookTargets targets =
            new WebhookTargets(List.of(Network.parse("10.7.0.0/16")), List.of(Network.parse("9.9.9.0/24")));

    static Stream<String> internal() {
        return Stream.of("""
            0.0.0.0 0.1.2.3 10.0.0.1 100.64.0.1 100.100.100.200 127.0.0.1 127.255.0.1 168.63.129.16 169.254.169.254
            172.16.0.1 172.31.255.255 192.0.0.192 192.88.99.1 192.168.1.1 198.19.0.1 224.0.0.1 240.0.0.1
            255.255.255.255 :: ::1 ::127.0.0.1 ::ffff:127.0.0.1 ::ffff:a9fe:a9fe ::ffff:0:10.0.0.1 64:ff9b::10.0.0.1
            64:ff9b:1::1 100::1 2001::4136:e378:8000:63bf 2001:db8::1 2002:7f00:1:: 3fff::1 5f00::1 fc00::1
            fd00:ec2::254 fe80::1 fec0::1 ff02::1 5.9.1.2 5.9.1.60 2a01:4f8:1:2::99 9.9.9.9\
            """.split("\\s+"));
    }

    @ParameterizedTest
    @MethodSource("internal")
    void anAddressThatIsNotPublicIsRefusedEvenBesideAPublicOne(String address) {
        assertThatThrownBy(() -> choose(URL, address)).hasMessage(NOT_PUBLIC);
        assertThatThrownBy(() -> choose(URL, "1.1.1.1", address)).hasMessage(NOT_PUBLIC);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1.1.1", "100.128.0.1", "172.32.0.1", "223.255.255.1", "2606:4700::1111"})
    void aPublicAddressIsCalled(String address) {
        assertThat(choose(URL, address)).isEqualTo(Address.parse(address));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://2130706433/secret",
                "https://0x7f000001/secret",
                "https://0x7f.1/secret",
                "https://0177.0.0.1/secret",
                "https://127.1/secret",
                "https://010.8.8.8/secret",
                "https://%31.1.1.1/secret",
                "https://[fe80::1%25eth0]/secret",
                "https://hooks.example@127.0.0.1/secret",
                "https://user:secret@hooks.example/",
                "https://hooks.example\\@127.0.0.1/secret",
                "https://hooks.example:0/secret",
                "https://hooks.example:65979/secret",
                "https://hooks.example/secret\r\nHost: other",
                "https:///secret",
                "file:///etc/secret",
                "gopher://hooks.example/secret"
            })
    void anOddUrlIsRefusedWithoutRepeatingIt(String url) {
        assertThatThrownBy(() -> WebhookTargets.parse(url))
                .isInstanceOf(Problem.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void aNameWithoutAnAddressLooksLikeAnInternalOne() {
        assertThatThrownBy(() -> choose(URL)).hasMessage(NOT_PUBLIC);
    }

    @Test
    void onlyAnAllowedNetworkGetsHttpOrAnotherPort() {
        assertThat(choose("http://hooks.example:9000/", "10.7.0.1")).hasToString("10.7.0.1");
        assertThatThrownBy(() -> choose("http://hooks.example/", "10.7.0.1", "1.1.1.1"))
                .hasMessage("The URL must begin with https://");
        assertThatThrownBy(() -> choose("https://hooks.example:22/", "1.1.1.1"))
                .hasMessage("The URL must use port 443");
    }

    @Test
    void theNetworksOfThisMachineAreFound() throws SocketException {
        assertThat(WebhookClient.ownNetworks()).anyMatch(network -> network.contains(Address.parse("127.0.0.1")));
    }

    private Address choose(String url, String... addresses) {
        return targets.choose(
                WebhookTargets.parse(url),
                Stream.of(addresses).map(Address::parse).toList(),
                OWN);
    }
}
