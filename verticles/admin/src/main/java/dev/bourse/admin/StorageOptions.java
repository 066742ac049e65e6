package dev.bourse.admin;

import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The options of what the gateway stores.
 *
 * @param folder {@code gateway.folder}: belongs to one gateway
 * @param secretFile {@code gateway.secret-file}: the secret, which all gateways have in common
 * @param auditRetention {@code gateway.audit-retention}: how long entries of the audit log are kept
 * @param auditReads {@code gateway.audit-reads}: megabytes that the reads of a user may add to the audit log in a day
 * @param accepted {@code gateway.accept}: the codes of the mismatches between stores that an operator has accepted
 */
public record StorageOptions(
        Path folder, Path secretFile, Duration auditRetention, int auditReads, List<String> accepted) {
    static StorageOptions from(Settings settings) {
        Path folder = settings.path("gateway.folder", Path.of(".bourse", "gateway"));
        return new StorageOptions(
                folder,
                settings.path("gateway.secret-file", folder.resolve("secret")),
                settings.duration("gateway.audit-retention", "3653d", "366d", "36530d"),
                settings.integer("gateway.audit-reads", 8, 1, 100_000),
                settings.list("gateway.accept", List.of()));
    }
}
