package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proxies whose header {@code X-Forwarded-For} is trusted, so that limits apply to the client and not to the proxy.
 * Thread-safe.
 */
public final class TrustedProxies {
    private static final Logger LOG = LoggerFactory.getLogger(TrustedProxies.class);
    static final String SETTING = "http.trusted-proxies";
    static final String FORWARDED_FOR = "X-Forwarded-For";
    /** Some load balancers add the client's port. */
    private static final Pattern PORT = Pattern.compile("^([0-9.]+|\\[.*]):\\d{1,5}$");

    private final List<Network> networks;
    private final AtomicBoolean warned = new AtomicBoolean();

    public TrustedProxies(List<Network> networks) {
        this.networks = List.copyOf(networks);
    }

    /** Reads {@code http.trusted-proxies}. A value that is not allowed becomes a fault of the settings. */
    public static TrustedProxies from(Settings settings) {
        return new TrustedProxies(Networks.list(settings, SETTING, List.of("127.0.0.1", "::1")));
    }

    /** Returns true if the address belongs to a trusted proxy. */
    public boolean contains(Address address) {
        for (Network network : networks) {
            if (network.contains(address)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The address of the client that sent a request. Behind trusted proxies, it is the last address in
     * {@code X-Forwarded-For} that does not belong to one of them.
     */
    Address client(HttpServerRequest request) {
        Address address = Requests.address(request);
        if (!contains(address)) {
            warn(request, address);
            return address;
        }
        if (!request.headers().contains(FORWARDED_FOR)) {
            return address;
        }
        // A proxy may append its own header line after those of the client. RFC 9110 treats them as one list.
        String[] hops =
                String.join(",", request.headers().getAll(FORWARDED_FOR)).split(",", -1);
        for (int hop = hops.length - 1; hop >= 0 && contains(address); hop--) {
            Optional<Address> hopAddress =
                    Address.find(PORT.matcher(hops[hop].strip()).replaceFirst("$1"));
            if (hopAddress.isEmpty()) {
                return address;
            }
            address = hopAddress.get();
        }
        return address;
    }

    private void warn(HttpServerRequest request, Address address) {
        boolean isForwarded = request.headers().contains(FORWARDED_FOR)
                || request.headers().contains("Forwarded")
                || request.headers().contains("X-Real-IP");
        if (isForwarded && warned.compareAndSet(false, true)) {
            LOG.warn(
                    "requests from {} carry forwarding headers, but that address is not a trusted proxy."
                            + " All clients behind it share one rate limit. If it is your proxy, set {}={}",
                    address,
                    SETTING,
                    address);
        }
    }
}
