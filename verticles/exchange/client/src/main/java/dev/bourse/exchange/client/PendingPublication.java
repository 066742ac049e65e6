package dev.bourse.exchange.client;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import org.jspecify.annotations.Nullable;

/**
 * A publication to a relay or its client. It is added without waiting, because the driver may have to resolve a name.
 */
final class PendingPublication implements AutoCloseable {
    private final Aeron aeron;
    private final long registration;
    private @Nullable ExclusivePublication publication;

    PendingPublication(Aeron aeron, String channel) {
        this.aeron = aeron;
        registration = aeron.asyncAddExclusivePublication(channel, RelayMessage.STREAM);
    }

    /** Returns the publication while the other side is connected to it, and else null. */
    @Nullable
    ExclusivePublication connected() {
        if (publication == null) {
            publication = aeron.getExclusivePublication(registration);
        }
        return publication != null && publication.isConnected() ? publication : null;
    }

    @Override
    public void close() {
        aeron.asyncRemovePublication(registration);
    }
}
