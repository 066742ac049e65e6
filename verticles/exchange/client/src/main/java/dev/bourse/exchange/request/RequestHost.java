package dev.bourse.exchange.request;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Passes the requests of the exchange to a provider, and sends its answers as commands. It follows the outputs by
 * number on its own thread.
 *
 * <p>An answer is sent again until the outputs show its effect. The exchange applies it once, because each answer names
 * its request. So nothing is lost or done twice if this process, the connection or a node fails.
 */
public final class RequestHost extends ModelHost<OpenRequests> {
    private static final int MAX_QUERIES = 16;
    private static final long INTERVAL_NANOS = Duration.ofMillis(20).toNanos();
    /** Time after which an answer without an effect is sent again. */
    private static final long RESEND_NANOS = Duration.ofSeconds(5).toNanos();

    private final Provider provider;
    private final AnswerSender sender;
    private final Map<Long, Progress> known = new HashMap<>();

    private long nextNanos = System.nanoTime();

    /**
     * Creates a host. {@link #start} starts it.
     *
     * @param connections opens a connection that may send commands. Blocks, and throws if there is no exchange
     * @param snapshots snapshots of the open requests, with {@link OpenRequests#LAYOUT}
     */
    public RequestHost(
            Supplier<ExchangeConnection> connections, ModelSnapshots snapshots, Provider provider, Clock clock) {
        this(connections, snapshots, provider, clock, new AnswerSender());
    }

    private RequestHost(
            Supplier<ExchangeConnection> connections,
            ModelSnapshots snapshots,
            Provider provider,
            Clock clock,
            AnswerSender sender) {
        super(new ConnectedOutputs.Connections(connections, sender), snapshots, OpenRequests::new, clock, MAX_QUERIES);
        this.provider = provider;
        this.sender = sender;
    }

    @Override
    protected void update(OpenRequests current, boolean history) {
        long now = System.nanoTime();
        if (history || now - nextNanos < 0) {
            return;
        }
        nextNanos = now + INTERVAL_NANOS;
        Set<Long> open = new HashSet<>();
        for (ServiceRequest request : current.answerable()) {
            open.add(request.id());
            Progress progress = known.computeIfAbsent(request.id(), first -> new Progress(now));
            if (!progress.isSent || now - progress.sentNanos > RESEND_NANOS) {
                provider.answer(request, Duration.ofNanos(now - progress.firstNanos))
                        .filter(answer -> sender.send(request, answer))
                        .ifPresent(answer -> progress.sent(now));
            }
        }
        known.keySet().retainAll(open);
    }

    /** What this process knows about an open request. */
    private static final class Progress {
        private final long firstNanos;
        private boolean isSent;
        private long sentNanos;

        Progress(long firstNanos) {
            this.firstNanos = firstNanos;
        }

        void sent(long nanos) {
            isSent = true;
            sentNanos = nanos;
        }
    }
}
