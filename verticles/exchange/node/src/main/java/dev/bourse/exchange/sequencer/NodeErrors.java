package dev.bourse.exchange.sequencer;

import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.platform.config.StartFailure;
import io.aeron.exceptions.AeronException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles all errors of a node's components. It counts and logs them, and ends the node if it cannot continue, for
 * example with a full disk or a damaged journal. The reason is a text for users. Thread-safe.
 */
final class NodeErrors implements ErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(NodeErrors.class);

    private final NodeOptions options;
    private final Consumer<String> end;
    private final AtomicLong count = new AtomicLong();
    private volatile @Nullable String knownCause;
    private volatile boolean closing;

    NodeErrors(NodeOptions options, Consumer<String> end) {
        this.options = options;
        this.end = end;
    }

    /** From now on errors are logged at debug level only, because components that close can fail. */
    void closing() {
        closing = true;
    }

    @Override
    public void onError(Throwable error) {
        if (closing) {
            LOG.debug("node {}: error while closing", options.node(), error);
            return;
        }
        count.incrementAndGet();
        String message = describe(error);
        if (message != null) {
            LOG.error("node {}: {}", options.node(), message);
            knownCause = message;
            end.accept(message);
        } else if (error instanceof AeronException warning && warning.category() == AeronException.Category.WARN) {
            LOG.warn("node {}: {}", options.node(), error.getMessage());
        } else {
            LOG.error("node {}: unexpected error", options.node(), error);
        }
    }

    long count() {
        return count.get();
    }

    /** Returns the reason for the end of the node. It is the known cause, or else the given text. */
    String reasonFor(String fallback) {
        String cause = knownCause;
        return cause == null ? fallback : cause;
    }

    /** Returns a start failure with a text for users. */
    StartFailure explain(RuntimeException failed) {
        if (failed instanceof StartFailure startFailure) {
            return startFailure;
        }
        String message = describe(failed);
        if (message == null) {
            message = knownCause;
        }
        return new StartFailure(
                message != null ? message : "node " + options.node() + " cannot start: " + failed.getMessage(), failed);
    }

    private @Nullable String describe(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            String text = String.valueOf(each.getMessage()).toLowerCase(Locale.ROOT);
            if (text.contains("no space left")
                    || text.contains("insufficient usable storage")
                    || text.contains("low storage")) {
                return "the disk of " + options.directory() + " is full (" + each.getMessage()
                        + "). Free some space and start the node again";
            }
            if (text.contains("crc checksum mismatch") || text.contains("checksum")) {
                return "the journal in " + options.archiveDirectory() + " is damaged (" + each.getMessage()
                        + "). Restore the directory from another node or from a backup";
            }
            boolean isSnapshot = each instanceof SnapshotException;
            if (text.contains("incompatible version") || (isSnapshot && text.contains("version"))) {
                return "the journal in " + options.archiveDirectory() + " was written by another version of Bourse ("
                        + each.getMessage() + "). Start that version, or choose another --exchange.directory";
            }
            if (each instanceof OutOfMemoryError) {
                return "a heap of " + (Heap.maxBytes() >> 20)
                        + " MB is too small for this exchange, start the node with a larger BOURSE_HEAP";
            }
            if (isSnapshot) {
                return "the newest snapshot in " + options.archiveDirectory() + " is invalid (" + each.getMessage()
                        + "). Restore the directory from another node or from a backup";
            }
            if (text.contains("address already in use")) {
                return "a port of node " + options.node() + " is taken (" + each.getMessage()
                        + "). End the process on this port, or choose another --exchange.port";
            }
            if (each instanceof RecordedOutputs.NodeFailure) {
                return each.getMessage();
            }
        }
        return null;
    }
}
