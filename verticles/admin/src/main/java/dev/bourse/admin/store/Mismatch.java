package dev.bourse.admin.store;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.gateway.port.CheckedStore.State;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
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
    private static final String PUT_BACK = "Put the original back, or restore a backup with ./bourse restore";

    /** The gateway's secret is not that of the users in the database. */
    public static Mismatch ofSecret(String database, String fingerprint, Path file, boolean missing) {
        return new Mismatch(
                "the users in database " + database + " were created with a different gateway secret, and " + file
                        + (missing ? " does not exist" : " does not match it"),
                "Set gateway.secret-file to the original secret, copied from another gateway or a backup."
                        + " Without it, sessions, API keys, 2FA enrolments,"
                        + " destinations and identity documents are lost",
                code("secret", fingerprint));
    }

    /** Compares the exchange position that a store remembers with the journal, which has reached the given output. */
    static Optional<Mismatch> ofPosition(CheckedStore store, State found, Timelines journal, long output) {
        Timelines stored = found.timelines();
        return switch (journal.locate(stored, found.output())) {
            case Timelines.Foreign other ->
                Optional.of(new Mismatch(
                        store.name() + " belongs to " + stored.describe() + ", but the journal belongs to "
                                + journal.describe() + ", with " + output
                                + " outputs. One of them was deleted or replaced",
                        PUT_BACK,
                        // All stores of the earlier exchange get the same code.
                        code("exchange", stored.exchange(), journal.exchange())));
            case Timelines.Later later -> Optional.of(ofOldJournal(store, found, journal, output));
            case Timelines.OnHistory same
            when found.output() > output -> Optional.of(ofOldJournal(store, found, journal, output));
            case Timelines.OnHistory same -> Optional.empty();
            case Timelines.Abandoned branch -> Optional.empty();
        };
    }

    /** There is no code to accept this, because the old journal would issue the ids of its lost part again. */
    private static Mismatch ofOldJournal(CheckedStore store, State found, Timelines journal, long output) {
        int timeline = found.timelines().current().number();
        return new Mismatch(
                "%s has seen output %d on timeline %d, but the journal ends at output %d on timeline %d, so it is an"
                                .formatted(
                                        store.name(),
                                        found.output(),
                                        timeline,
                                        output,
                                        journal.current().number())
                        + " old copy",
                "Put the latest journal back. To continue from this one, start all nodes with --exchange.timeline="
                        + (Math.max(timeline, journal.current().number()) + 1),
                "");
    }

    /** The journal has recorded a different store of this kind. */
    static Mismatch ofOtherStore(CheckedStore store, State found, long expected) {
        String state = found.timelines().all().isEmpty() ? " is new" : " has ID " + Timelines.name(found.id());
        return new Mismatch(
                store.name() + state + ", but the exchange expects ID " + Timelines.name(expected)
                        + ". It was deleted or replaced",
                cure(store),
                code(store.kind(), found.id(), expected));
    }

    /** The store is an old copy: the journal has recorded more progress than the store has. */
    static Mismatch ofOldStore(CheckedStore store, State found, long expected) {
        return new Mismatch(
                "%s ends at %s %d, but the exchange has seen %d, so it is an old copy"
                        .formatted(store.name(), store.unit(), found.progress(), expected),
                cure(store),
                code(store.kind(), found.id(), "behind", expected));
    }

    private static String cure(CheckedStore store) {
        return PUT_BACK + (store.kind() == Store.CONFIGURATION ? ", or run ./bourse config refill" : "");
    }

    private static String code(Object... facts) {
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
