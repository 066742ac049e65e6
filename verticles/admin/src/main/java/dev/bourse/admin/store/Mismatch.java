package dev.bourse.admin.store;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two stores that do not belong together.
 *
 * @param finding what was found and what was expected
 * @param cure how to resolve the mismatch
 * @param code with which an operator accepts it, or empty if nobody can. It covers this one mismatch, so a setting that
 *     is left behind accepts no later one
 */
public record Mismatch(String finding, String cure, String code) {
    private static final Logger LOG = LoggerFactory.getLogger(Mismatch.class);

    /** The usual remedy. */
    public static final String PUT_BACK = "Put the original back, or restore a backup with ./bourse restore";

    /** The gateway's secret is not that of the users in the database. */
    public static Mismatch ofSecret(String database, String fingerprint, Path file, boolean missing) {
        return new Mismatch(
                "the users in database " + database + " were created with a different gateway secret, and " + file
                        + (missing ? " does not exist" : " does not match it"),
                "Set gateway.secret-file to the original secret, copied from another gateway or a backup."
                        + " Without it, sessions, API keys, 2FA enrolments,"
                        + " destinations and identity documents are lost",
                codeOf("secret", fingerprint));
    }

    /** The code for a mismatch with these facts. */
    public static String codeOf(Object... facts) {
        CRC32C checksum = new CRC32C();
        checksum.update(List.of(facts).toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** The failure of the start. */
    public StartFailure refusal() {
        return new StartFailure(finding + ". " + cure
                + (code.isEmpty()
                        ? ""
                        : ". To continue with this store and accept the data loss, start with --gateway.accept="
                                + code));
    }

    /** Logs that an operator has accepted it, and returns the entry for the audit log. */
    public AuditEntry accept(Clock clock) {
        LOG.warn("continuing because of gateway.accept={}: {}", code, finding);
        return AuditEntry.ofGateway(
                clock.millis(),
                "acceptStore",
                JsonObject.of("accept", code, "finding", finding).encode());
    }
}
