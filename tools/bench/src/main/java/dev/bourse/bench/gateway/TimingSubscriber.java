package dev.bourse.bench.gateway;

import dev.bourse.platform.time.Clock;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * Receives the books and trades of all stocks by WebSocket, and measures the age of each trade. Safe for all threads.
 */
final class TimingSubscriber implements WebSocket.Listener, AutoCloseable {
    private static final Pattern TIME = Pattern.compile("\"time\":(\\d+)");
    private static final Pattern MISSED = Pattern.compile("\"trades\":(\\d+)");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Recorder ages = new Recorder(3);
    private final AtomicLong missed = new AtomicLong();
    private final StringBuilder message = new StringBuilder();

    /** Connects. Blocks. */
    TimingSubscriber(int port) {
        String subscribe = "{\"type\":\"subscribe\",\"symbol\":\"*\",\"channel\":\"%s\"}";
        http.newWebSocketBuilder()
                .buildAsync(URI.create("ws://127.0.0.1:" + port + "/v1/marketdata/stream"), this)
                .thenCompose(socket -> socket.sendText(subscribe.formatted("book"), true))
                .thenCompose(socket -> socket.sendText(subscribe.formatted("trades"), true))
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    /** The ages in nanoseconds of the trades that have arrived since the last call. */
    Histogram takeAges() {
        return ages.getIntervalHistogram();
    }

    /** The trades that the server has left out since the last call. */
    long takeMissed() {
        return missed.getAndSet(0);
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
        message.append(part);
        if (last) {
            read(message.toString());
            message.setLength(0);
        }
        socket.request(1);
        return null;
    }

    private void read(String text) {
        if (text.startsWith("{\"type\":\"trades\"")) {
            long now = Clock.SYSTEM.micros();
            for (Matcher time = TIME.matcher(text); time.find(); ) {
                ages.recordValue(Math.max(1, now - Long.parseLong(time.group(1))) * 1_000);
            }
        } else if (text.startsWith("{\"type\":\"missed\"")) {
            MISSED.matcher(text).results().forEach(count -> missed.addAndGet(Long.parseLong(count.group(1))));
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
