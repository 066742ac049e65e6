package dev.bourse.admin.alerts;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Networks;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the webhook of a user may go: by HTTPS to port 443 of a public address. No message repeats the URL, because it
 * can contain a secret.
 *
 * @param allowed {@code alerts.webhook-allowed}: networks that may be called in any case, on any port, also by HTTP
 * @param blocked {@code alerts.webhook-blocked}: public networks that belong to the operator
 */
public record WebhookTargets(List<Network> allowed, List<Network> blocked) {
    private static final int HTTPS_PORT = 443;
    private static final int HTTP_PORT = 80;
    private static final int MAX_PORT = 65_535;
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    /** A name ends with a label that is no number, so 0x7f.1, 2130706433 and 0177.0.0.1 are no hosts. */
    private static final Pattern HOST = Pattern.compile(
            "(?i)([a-z0-9-]+\\.)*[a-z][a-z0-9-]*\\.?|(" + OCTET + "\\.){3}" + OCTET + "|\\[[0-9a-f:.]+]");

    /** Outside this block are loopback, link-local, unique local and multicast addresses, and those of NAT64. */
    private static final List<Network> UNICAST = networks("0.0.0.0/0", "2000::/3");

    /** The blocks of IANA's special-purpose registries that are not globally reachable, or that lead into others. */
    private static final List<Network> SPECIAL = networks(
            "0.0.0.0/8", // this network
            "10.0.0.0/8",
            "100.64.0.0/10", // carrier-grade NAT
            "127.0.0.0/8",
            "168.63.129.16/32", // not in the registry: the host of each machine in Azure
            "169.254.0.0/16", // link-local, with the metadata of clouds
            "172.16.0.0/12",
            "192.0.0.0/24", // protocol assignments
            "192.0.2.0/24", // documentation
            "192.88.99.0/24", // relays of 6to4
            "192.168.0.0/16",
            "198.18.0.0/15", // benchmarks
            "198.51.100.0/24", // documentation
            "203.0.113.0/24", // documentation
            "224.0.0.0/3", // multicast, reserved and broadcast
            "2001::/23", // protocol assignments, with Teredo
            "2001:db8::/32", // documentation
            "2002::/16", // 6to4
            "3fff::/20"); // documentation

    /** Reads the options. A value that is not allowed becomes a fault of the settings. */
    public static WebhookTargets from(Settings settings) {
        return new WebhookTargets(
                Networks.list(settings, "alerts.webhook-allowed", List.of()),
                Networks.list(settings, "alerts.webhook-blocked", List.of()));
    }

    /** Reads a URL, and refuses one whose form is not allowed. */
    static URI parse(String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException invalid) {
            throw refusal("is invalid. Use the form https://example.com/hook");
        }
        if (!isSecure(url) && !"http".equals(url.getScheme())) {
            throw refusal("must begin with https://");
        }
        if (url.getRawUserInfo() != null) {
            throw refusal("must not contain a username or password");
        }
        if (url.getHost() == null || !HOST.matcher(url.getHost()).matches() || port(url) < 1 || port(url) > MAX_PORT) {
            throw refusal("must have a valid host and port");
        }
        return url;
    }

    /**
     * Returns the address to connect to. The name is refused if any of its addresses is forbidden. A name without
     * addresses gets the same error, so that nobody can find out which internal names exist.
     *
     * @param addresses all that the host of the URL has
     * @param own the networks of this machine's interfaces
     */
    Address choose(URI url, List<Address> addresses, List<Network> own) {
        if (!addresses.isEmpty() && addresses.stream().allMatch(address -> contains(allowed, address))) {
            return addresses.getFirst();
        }
        if (!isSecure(url)) {
            throw refusal("must begin with https://");
        }
        if (port(url) != HTTPS_PORT) {
            throw refusal("must use port 443");
        }
        if (addresses.isEmpty() || !addresses.stream().allMatch(address -> isPublic(address, own))) {
            throw refusal("does not resolve to a public address");
        }
        return addresses.getFirst();
    }

    static boolean isSecure(URI url) {
        return "https".equals(url.getScheme());
    }

    static int port(URI url) {
        int usual = isSecure(url) ? HTTPS_PORT : HTTP_PORT;
        return url.getPort() < 0 ? usual : url.getPort();
    }

    /** An IPv4-mapped IPv6 address has already been converted to IPv4 at this point. */
    private boolean isPublic(Address address, List<Network> own) {
        return contains(UNICAST, address)
                && Stream.of(SPECIAL, blocked, own).noneMatch(networks -> contains(networks, address));
    }

    private static boolean contains(List<Network> networks, Address address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }

    private static List<Network> networks(String... blocks) {
        return Stream.of(blocks).map(Network::parse).toList();
    }

    private static Problem refusal(String rule) {
        return Problem.of(ErrorCode.INVALID_FIELD, "The URL " + rule).field("url");
    }
}
