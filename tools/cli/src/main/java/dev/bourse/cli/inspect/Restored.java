package dev.bourse.cli.inspect;

import dev.bourse.exchange.archive.ArchivedExchange;
import dev.bourse.exchange.archive.FollowedArchive;
import dev.bourse.exchange.output.FollowedOutputs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * An exchange from an archive.
 *
 * @param exchange its outputs
 * @param shown the moment that it shows, as a text for people
 */
record Restored(FollowedOutputs.Source exchange, String shown) {

    /** The exchange as it was at a moment. */
    static Restored past(ArchivedExchange exchange) {
        return new Restored(
                exchange,
                "Restored: " + exchange.time() + ", command " + exchange.commandNumber() + ", sequence "
                        + exchange.outputNumber());
    }

    /** The exchange of an archive that still grows. */
    static Restored present(Path archive, Duration history, Instant now) throws IOException {
        long begin = ChronoUnit.MICROS.between(Instant.EPOCH, now.minus(history));
        return new Restored(new FollowedArchive(archive, begin), "Copy of the exchange, following " + archive);
    }
}
