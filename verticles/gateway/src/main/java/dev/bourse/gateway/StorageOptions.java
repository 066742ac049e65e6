package dev.bourse.gateway;

import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The options of what the gateway stores.
 *
 * @param folder {@code gateway.folder}: belongs to one gateway
 * @param secretFile {@code gateway.secret-file}: the secret, which all gateways have in common
 * @param auditRetention {@code gateway.audit-retention}: how long entries of the audit log are kept
 * @param database {@code database.url}: users, sessions and audit log of all gateways
 */
public record StorageOptions(Path folder, Path secretFile, Duration auditRetention, DatabaseOptions database) {
    static StorageOptions from(Settings settings) {
        Path folder = settings.path("gateway.folder", Path.of(".bourse", "gateway"));
        return new StorageOptions(
                folder,
                settings.path("gateway.secret-file", folder.resolve("secret")),
                settings.duration("gateway.audit-retention", "3653d", "366d", "36530d"),
                DatabaseOptions.from(settings));
    }
}
