package dev.bourse.data.feed;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.vendor.NdjsonBody;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.platform.config.SecretMask;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the URL of a vendor for ticks as NDJSON, see {@code docs/reference/protocol/http-feed.md}. Unchanged content is
 * not sent again, by ETag and Last-Modified. Records with a known sequence are skipped. After failures, the pauses
 * grow.
 */
public final class PollFeed extends LiveFeed {
    private static final Logger LOG = LoggerFactory.getLogger(PollFeed.class);
    private static final String VENDOR = "poll";
    /** The owner of this partition polls. */
    private static final int POLLING_PARTITION = 0;

    private final Limits limits;
    private String url = "";
    private Duration interval = Duration.ZERO;
    private Backoff pauses = new Backoff(interval, interval, Jitter.random());
    private boolean stopped;
    private boolean polling;
    /** Number of the newest polling loop. Earlier ones end. */
    private int loop;

    private @Nullable VendorRecordHandler recordHandler;
    private @Nullable HttpClient client;
    private @Nullable String entityTag;
    private @Nullable String lastModified;

    /**
     * The limits for the vendor.
     *
     * @param bodyBytes size of an answer
     * @param timeout time that an answer may take
     * @param longestPause longest pause after failed requests
     */
    record Limits(int bodyBytes, Duration timeout, Duration longestPause) {
        static final Limits DEFAULT = new Limits(16 << 20, Duration.ofSeconds(10), Duration.ofMinutes(1));
    }

    /** Creates a feed with the usual limits. */
    public PollFeed() {
        this(Limits.DEFAULT);
    }

    PollFeed(Limits limits) {
        this.limits = limits;
    }

    @Override
    public String name() {
        return "poll";
    }

    @Override
    public void configure(Settings settings) {
        super.configure(settings);
        url = settings.text("data.poll.url", "");
        if (!isHttp(url)) {
            settings.fault("data.poll.url", "must be an http or https URL, but is '" + url + "'");
        }
        interval = settings.duration(
                "data.poll.interval", Duration.ofSeconds(1), Duration.ofMillis(10), Duration.ofHours(24));
        pauses = new Backoff(interval.multipliedBy(2), limits.longestPause(), Jitter.random());
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        VendorRecordHandler records = open(feedContext, Set.of(), interval);
        client = feedContext.node().vertx().createHttpClient();
        Vendor vendor = vendors().of(VENDOR).orElseThrow();
        recordHandler = records;
        polling = !feedContext.node().logs().ticks().keeps();
        poll(vendor, records, loop);
        return Future.succeededFuture();
    }

    /** One process of the cluster polls. It continues after the last sequence of the previous one. */
    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        return super.acquire(partition, after).onSuccess(acquired -> {
            if (partition == POLLING_PARTITION && !polling) {
                polling = true;
                begin(++loop);
            }
        });
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        if (partition == POLLING_PARTITION) {
            polling = false;
        }
        return super.release(partition);
    }

    @Override
    void acknowledge(Vendor vendor) {}

    /** Requests the whole content again. */
    @Override
    void requestAgain(Vendor vendor) {
        entityTag = null;
        lastModified = null;
    }

    private void begin(int number) {
        VendorRecordHandler records = recordHandler;
        Vendor vendor = vendors().of(VENDOR).orElseThrow();
        if (records == null || !isCurrent(number)) {
            return;
        }
        entityTag = null;
        lastModified = null;
        loadProgress(vendor, true)
                .onSuccess(loaded -> poll(vendor, records, number))
                .onFailure(unknown -> context().node().vertx().setTimer(pauses.nextMillis(), again -> begin(number)));
    }

    private boolean isCurrent(int number) {
        return polling && !stopped && number == loop;
    }

    @Override
    public Future<Void> stop() {
        stopped = true;
        closed();
        HttpClient httpClient = client;
        return httpClient == null ? Future.succeededFuture() : httpClient.close();
    }

    private void poll(Vendor vendor, VendorRecordHandler records, int number) {
        HttpClient httpClient = client;
        if (!isCurrent(number) || httpClient == null) {
            return;
        }
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setAbsoluteURI(url)
                .setFollowRedirects(false)
                .setConnectTimeout(limits.timeout().toMillis())
                .setIdleTimeout(limits.timeout().toMillis());
        httpClient
                .request(options)
                .compose(this::fetch)
                .compose(bytes -> BodyIntake.take(this, new NdjsonBody(records, vendor, bytes), 0))
                .onComplete(polled -> {
                    storeProgress(vendor);
                    if (polled.succeeded()) {
                        pauses.reset();
                    } else if (!stopped) {
                        LOG.warn(
                                "polling {} failed: {}",
                                SecretMask.text(url),
                                polled.cause().getMessage());
                    }
                    long pause = polled.succeeded() ? interval.toMillis() : pauses.nextMillis();
                    context().node().vertx().setTimer(pause, again -> poll(vendor, records, number));
                });
    }

    /** The whole response within the timeout. Empty if the content has not changed. */
    private Future<byte[]> fetch(HttpClientRequest request) {
        if (entityTag != null) {
            request.putHeader("if-none-match", entityTag);
        }
        if (lastModified != null) {
            request.putHeader("if-modified-since", lastModified);
        }
        return request.send()
                .compose(this::answered)
                .timeout(limits.timeout().toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(late -> {
                    if (late instanceof TimeoutException || late instanceof LimitedBody.TooLarge) {
                        request.reset();
                    }
                });
    }

    private Future<byte[]> answered(HttpClientResponse response) {
        if (response.statusCode() == 304) {
            return Future.succeededFuture(new byte[0]);
        }
        if (response.statusCode() != 200) {
            return Future.failedFuture("the vendor responded with status " + response.statusCode());
        }
        return LimitedBody.of(response, limits.bodyBytes()).onSuccess(body -> {
            entityTag = response.getHeader("etag");
            lastModified = response.getHeader("last-modified");
        });
    }

    private static boolean isHttp(String text) {
        try {
            URI uri = new URI(text);
            return uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()));
        } catch (URISyntaxException noAddress) {
            return false;
        }
    }
}
