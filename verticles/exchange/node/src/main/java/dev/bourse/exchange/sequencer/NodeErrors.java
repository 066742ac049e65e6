package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.config.StartFailure;
import io.aeron.exceptions.AeronException;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles all errors of a node's components. It counts them, logs each kind once a minute, and ends the node if it
 * cannot continue, for example with a full disk. The reason is a text for users. Thread-safe.
 */
final class NodeErrors implements ErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(NodeErrors.class);
    private static final Pattern DAMAGE = Pattern.compile("at position=(\\d{1,18})\\b.*recordingId=(\\d{1,18})");
    private static final String CATCH_UP_AGAIN = "existing publication has clashing sessionId";

    /** The archive reports this if a client leaves just as it is sent something. Otherwise it says nothing. */
    private static final String READER_LEFT = "control response publication is not connected";

    private static final ThreadLocal<@Nullable Throwable> LAST = new ThreadLocal<>();

    private final NodeOptions options;
    private final Consumer<String> end;
    private final AtomicLong count = new AtomicLong();
    private volatile @Nullable String knownCause;
    private final RepeatedErrors repeated = new RepeatedErrors(System::nanoTime);
    private volatile BiConsumer<Long, Long> damage = (recording, position) -> {};
    private volatile boolean closing;

    NodeErrors(NodeOptions options, Consumer<String> end) {
        this.options = options;
        this.end = end;
    }

    /** While components close they can fail, so errors are logged at debug level only. */
    void closing(boolean now) {
        closing = now;
    }

    /** Sets the listener that gets the recording and the position at which the archive has found damage. */
    void reportDamageTo(BiConsumer<Long, Long> repair) {
        damage = repair;
    }

    @Override
    public void onError(Throwable error) {
        if (closing) {
            LOG.debug("node {}: error while closing", options.node(), error);
            return;
        }
        if (String.valueOf(error.getMessage()).contains(READER_LEFT)) {
            LOG.debug("node {}: an archive client disconnected", options.node(), error);
            return;
        }
        count.incrementAndGet();
        LAST.set(error);
        String message = describe(error);
        if (message != null) {
            LOG.error("node {}: {}", options.node(), message);
            knownCause = message;
            end.accept(message);
            return;
        }
        Matcher damaged = DAMAGE.matcher(String.valueOf(error.getMessage()));
        if (damaged.find()) {
            damage.accept(Long.parseLong(damaged.group(2)), Long.parseLong(damaged.group(1)));
        }
        repeated.admit(error).ifPresent(skipped -> log(error, skipped));
    }

    private void log(Throwable error, long skipped) {
        String more = skipped == 0 ? "" : " (" + skipped + " similar messages suppressed)";
        if (error instanceof AeronException warning && warning.category() == AeronException.Category.WARN) {
            LOG.warn("node {}: {}{}", options.node(), error.getMessage(), more);
        } else if (String.valueOf(error.getMessage()).contains(CATCH_UP_AGAIN)) {
            LOG.warn(
                    "node {}: a follower requested the journal again before its previous replay finished{}",
                    options.node(),
                    more);
        } else {
            LOG.error("node {}: unexpected error{}", options.node(), more, error);
        }
    }

    long count() {
        return count.get();
    }

    /**
     * Ends the node because the calling thread ends. The reason is the cause of the last error that it has reported.
     */
    void onEndOfThread() {
        Throwable error = LAST.get();
        while (error != null && error.getCause() != null) {
            error = error.getCause();
        }
        String thread = "its thread " + Thread.currentThread().getName() + " has exited";
        String cause = String.valueOf(error).lines().findFirst().orElse("");
        // The consensus module can be the first to end after a failure of the service, which knows the reason.
        if (!cause.contains("failed to start clustered service")) {
            end.accept(error == null ? thread : thread + " (" + cause + "). Restart the node");
        }
    }

    /** Returns the reason for the end of the node. It is the known cause, or else the given text. */
    String reasonFor(String fallback) {
        String cause = knownCause;
        return cause == null ? fallback : cause;
    }

    /** Returns a start failure with a text for users. */
    StartFailure explain(Throwable failed) {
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
        // Check for these exceptions first, because their messages could be mistaken for those of a damaged file.
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof DivergenceException || each instanceof VersionException) {
                return "cannot apply the journal in " + options.directory() + ": " + each.getMessage();
            }
        }
        for (Throwable each = error; each != null; each = each.getCause()) {
            String text = String.valueOf(each.getMessage()).toLowerCase(Locale.ROOT);
            if (text.contains("no space left")
                    || text.contains("insufficient usable storage")
                    || text.contains("low storage")) {
                return "the disk holding " + options.directory() + " is full (" + each.getMessage()
                        + "). Free some space and restart the node";
            }
            boolean isSnapshot = each instanceof SnapshotException;
            if (text.contains("incompatible version")) {
                return "the journal in " + options.archiveDirectory()
                        + " was written by a development build from before release 0.2.0."
                        + " Start that build, or choose another --exchange.directory";
            }
            if (each instanceof OutOfMemoryError) {
                return "a heap of " + (Heap.maxBytes() >> 20)
                        + " MB is too small for this exchange, start the node with a larger BOURSE_HEAP";
            }
            if (isSnapshot) {
                return "the latest snapshot in " + options.archiveDirectory() + " is invalid (" + each.getMessage()
                        + "). Move the directory aside so that the node fetches a copy from its peers."
                        + " If this is the only node, restore the directory from a backup";
            }
            if (text.contains("address already in use")) {
                return "a port for node " + options.node() + " is already in use (" + each.getMessage()
                        + "). Stop the process that is using it, or choose another --exchange.port";
            }
            if (each instanceof RecordedOutputs.NodeFailure) {
                return each.getMessage();
            }
        }
        return null;
    }
}
