package dev.bourse.gateway.backoffice.webhooks;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.access.WebhookSecret;
import dev.bourse.platform.config.Settings;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How a service outside of the exchange is connected. These are settings of the machine and never calls of the API, so
 * that no operator can become the bank or make the gateway call another address.
 *
 * @param name prefix of its settings
 * @param role what its keys may do
 * @param url {@code NAME.url}: where its webhooks go, empty if it gets none
 * @param secrets {@code NAME.secret}: each of them signs every webhook
 * @param keys {@code NAME.key}: each of them authenticates its answers
 */
public record ServiceOptions(
        String name, Role role, Optional<URI> url, List<WebhookSecret> secrets, List<String> keys) {
    private static final int MIN_KEY_LENGTH = 32;
    private static final Pattern LOOPBACK = Pattern.compile("localhost|\\[::1]|127(\\.\\d{1,3}){3}");

    /**
     * The two services.
     *
     * @param bank {@code payments.*}
     * @param identity {@code identity.*}
     */
    public record BankAndIdentity(ServiceOptions bank, ServiceOptions identity) {
        /** Reads the options. A value that is not allowed becomes a fault of the settings. */
        public static BankAndIdentity from(Settings settings) {
            ServiceOptions bank = ServiceOptions.from(settings, "payments", Role.BANK);
            ServiceOptions identity = ServiceOptions.from(settings, "identity", Role.IDENTITY);
            if (!Collections.disjoint(bank.keys(), identity.keys())) {
                settings.fault("identity.key", "must differ from payments.key");
            }
            return new BankAndIdentity(bank, identity);
        }

        /** The service whose key this is. */
        public Optional<Principal> principal(String key) {
            return bank.principal(key).or(() -> identity.principal(key));
        }
    }

    private static ServiceOptions from(Settings settings, String name, Role role) {
        boolean plain = settings.flag(name + ".plain", false);
        Optional<URI> url = settings.text(name + ".url").flatMap(text -> url(settings, name, text, plain));
        List<String> secrets = words(settings.secret(name + ".secret"));
        List<WebhookSecret> valid = secrets.stream()
                .flatMap(text -> WebhookSecret.of(text).stream())
                .toList();
        if (valid.size() < secrets.size() || (url.isPresent() && valid.isEmpty())) {
            settings.fault(name + ".secret", "must be whsec_ followed by 24 to 64 random bytes in Base64");
        }
        List<String> keys = words(settings.secret(name + ".key"));
        if (keys.stream().anyMatch(key -> key.length() < MIN_KEY_LENGTH) || (url.isPresent() && keys.isEmpty())) {
            settings.fault(name + ".key", "must have at least " + MIN_KEY_LENGTH + " random characters");
        }
        return new ServiceOptions(name, role, url, valid, keys);
    }

    private static List<String> words(Optional<String> list) {
        return list.map(text -> List.of(text.strip().split("[,\\s]+"))).orElse(List.of());
    }

    private static Optional<URI> url(Settings settings, String name, String text, boolean plain) {
        try {
            URI url = new URI(text);
            if (url.getHost() != null && url.getUserInfo() == null) {
                boolean mayBePlain = plain || LOOPBACK.matcher(url.getHost()).matches();
                if ("https".equals(url.getScheme()) || ("http".equals(url.getScheme()) && mayBePlain)) {
                    return Optional.of(url);
                }
            }
            settings.fault(
                    name + ".url",
                    "must be an https URL without credentials. http is only allowed for this machine, or with " + name
                            + ".plain");
        } catch (URISyntaxException invalid) {
            settings.fault(name + ".url", "is not a valid URL: " + invalid.getReason());
        }
        return Optional.empty();
    }

    private Optional<Principal> principal(String shown) {
        for (String key : keys) {
            if (MessageDigest.isEqual(key.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8))) {
                return Optional.of(new Principal(
                        "~" + role.wireName(), role, "service:" + name, Set.of(Scope.READ, Scope.OPERATE)));
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return "ServiceOptions[" + name + "]";
    }
}
