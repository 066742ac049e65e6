package dev.bourse.admin;

import dev.bourse.admin.alerts.WebhookTargets;
import dev.bourse.admin.users.IdentityOptions;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.CertificateFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options that the admin group shares with an exchange's gateway. Both read them as {@code gateway.*}.
 *
 * @param address {@code gateway.host}, {@code gateway.port}: address to listen on
 * @param tls {@code gateway.tls-certificate}, {@code gateway.tls-key}: PEM files, empty for HTTP without TLS
 * @param webhooks where the webhooks of alerts may go
 */
public record AdminOptions(
        MarketOptions market,
        AccessPolicy access,
        HostPort address,
        Optional<CertificateFiles> tls,
        StorageOptions storage,
        IdentityOptions identity,
        NetworkOptions network,
        WebhookTargets webhooks) {
    private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "::1", "[::1]");

    /** Reads the options. An invalid value becomes a fault of the settings. */
    public static AdminOptions from(Settings settings) {
        HostPort address = settings.listener("gateway.host", "gateway.port", 8090);
        return new AdminOptions(
                MarketOptions.from(settings),
                AccessPolicy.from(settings),
                address,
                requireTls(settings, "gateway.host", address.host()),
                StorageOptions.from(settings),
                IdentityOptions.from(settings),
                NetworkOptions.from(settings),
                WebhookTargets.from(settings));
    }

    /** The same options and secret with another directory. */
    public AdminOptions withFolder(Path folder) {
        StorageOptions moved = new StorageOptions(
                folder, storage.secretFile(), storage.auditRetention(), storage.auditReads(), storage.accepted());
        return new AdminOptions(market, access, address, tls, moved, identity, network, webhooks);
    }

    /**
     * The certificate for a listener. It is required, except on loopback or with {@code gateway.plain} behind a TLS
     * proxy.
     */
    public static Optional<CertificateFiles> requireTls(Settings settings, String hostKey, String host) {
        boolean local = LOOPBACK.contains(host);
        Optional<CertificateFiles> tls = CertificateFiles.from(settings, "gateway");
        boolean plain = settings.flag("gateway.plain", false);
        if (tls.isEmpty() && !plain && !local) {
            settings.fault(
                    hostKey,
                    "'" + host + "' is not a loopback address, so it requires gateway.tls-certificate and"
                            + " gateway.tls-key, or gateway.plain=true behind a TLS-terminating proxy");
        }
        return tls;
    }
}
