package dev.bourse.admin;

import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AllowedHosts;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Networks;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.TrustedProxies;
import dev.bourse.platform.http.limit.AddressRules;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * The limits of connections and requests.
 *
 * @param connections {@code gateway.allow}, {@code gateway.block}, {@code http.trusted-proxies},
 *     {@code gateway.max-connections}, {@code gateway.max-connections-of-address}, {@code gateway.request-timeout}
 * @param hosts {@code http.allowed-hosts}
 * @param rates {@code gateway.address-rate}, {@code gateway.caller-rate}
 * @param origins {@code gateway.allowed-origins}: origins whose pages may use the gateway
 * @param sizes bytes of a body, and {@code gateway.max-document}: those of a KYC document
 * @param binaryPort {@code gateway.binary-port}, empty without {@code gateway.binary}
 */
public record NetworkOptions(
        ConnectionGuard.Limits connections,
        AllowedHosts hosts,
        RateLimiter.Limits rates,
        List<Origin> origins,
        GatewayApi.Sizes sizes,
        OptionalInt binaryPort) {
    private static final int MAX_BODY_BYTES = 16_384;

    /** Time for the headers of the next request to arrive. */
    private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(30);

    public NetworkOptions {
        origins = List.copyOf(origins);
    }

    static NetworkOptions from(Settings settings) {
        int binaryPort = settings.integer("gateway.binary-port", 8_095, 0, 65_535);
        return new NetworkOptions(
                new ConnectionGuard.Limits(
                        new AddressRules(
                                Networks.list(settings, "gateway.allow", List.of()),
                                Networks.list(settings, "gateway.block", List.of())),
                        TrustedProxies.from(settings),
                        settings.integer("gateway.max-connections", ConnectionGuard.Limits.CONNECTIONS, 1, 1_000_000),
                        settings.integer(
                                "gateway.max-connections-of-address", ConnectionGuard.Limits.SHARE, 1, 1_000_000),
                        HEAD_TIMEOUT,
                        settings.duration("gateway.request-timeout", "15s", "100ms", "10m")),
                AllowedHosts.from(settings),
                rates(settings),
                Origin.list(settings, "gateway.allowed-origins"),
                new GatewayApi.Sizes(
                        MAX_BODY_BYTES,
                        settings.integer("gateway.max-document", 2_000_000, 1_000, 10_000_000),
                        PreferenceStore.MAX_LENGTH),
                settings.flag("gateway.binary", false) ? OptionalInt.of(binaryPort) : OptionalInt.empty());
    }

    /** Reads the limits that can change while the gateway runs. */
    public static RateLimiter.Limits rates(Settings settings) {
        return new RateLimiter.Limits(
                settings.integer("gateway.address-rate", 1_000, 1, 10_000_000),
                settings.integer("gateway.caller-rate", 500, 1, 10_000_000));
    }
}
