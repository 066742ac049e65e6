package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.limit.Network;
import java.util.ArrayList;
import java.util.List;

/** Reads lists of networks from the settings. */
public final class Networks {
    private Networks() {}

    /** Reads a list of addresses and blocks. An invalid entry becomes a fault of the settings. */
    public static List<Network> list(Settings settings, String key, List<String> fallback) {
        List<Network> networks = new ArrayList<>();
        for (String text : settings.list(key, fallback)) {
            try {
                networks.add(Network.parse(text));
            } catch (IllegalArgumentException invalid) {
                settings.fault(
                        key,
                        "'" + text + "' is neither an IP address nor a CIDR block such as 10.0.0.0/8 or 2001:db8::/32");
            }
        }
        return networks;
    }
}
