package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;

/**
 * The options that all HTTP servers of a process have in common.
 *
 * @param hosts {@code http.allowed-hosts}: names by which a server may be called
 * @param proxies {@code http.trusted-proxies}: proxies whose {@code X-Forwarded-For} header counts
 */
public record HttpOptions(AllowedHosts hosts, TrustedProxies proxies) {
    /** Reads the options. A value that is not allowed becomes a fault of the settings. */
    public static HttpOptions from(Settings settings) {
        return new HttpOptions(AllowedHosts.from(settings), TrustedProxies.from(settings));
    }
}
