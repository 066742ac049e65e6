package dev.bourse.web.news;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.PoolPermits;
import dev.bourse.platform.http.Tokens;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accepts and lists news, see {@code docs/guides/news.md}. Used on the clients' context. */
public final class NewsService {
    private static final String BEARER = "Bearer ";
    private static final long AHEAD_MILLIS = 60_000;
    private static final long EXPLAINS_MILLIS = 300_000;
    private static final long TRIM_MILLIS = 1_000;
    private static final FairPool.Shares IN_FLIGHT = new FairPool.Shares(4_096, 256, 256);

    private final Node node;
    private final Options options;
    private final NewsIndex index = new NewsIndex();
    private final List<Consumer<NewsItem>> listeners = new ArrayList<>();
    private final Counter received;
    private final Counter failures;
    private final FairPool inFlight = new FairPool("items in flight", IN_FLIGHT);

    /**
     * The options of the news.
     *
     * @param tokens vendors that may send items. Without tokens, none may
     * @param kept number of items of each vendor
     * @param trading false for a signal service, which hides the news that an earlier demo left in the database
     */
    public record Options(Tokens tokens, int kept, boolean trading) {
        /** Reads {@code news.*}. */
        public static Options from(Settings settings) {
            return new Options(
                    Tokens.from(settings, "news.tokens"),
                    settings.integer("news.kept", 5_000, 1, 100_000),
                    MarketOptions.from(settings).trading());
        }
    }

    public NewsService(Node node, Options options) {
        this.node = node;
        this.options = options;
        this.received = node.telemetry().counter("news.items", "News items that this process has seen");
        this.failures = node.telemetry().counter("news.failures", "News items that the vendor must resend");
    }

    /** Loads the stored items, and follows those that any process accepts. */
    public Future<Void> start(Context context) {
        // A removal that fails is repeated, since its item stays in the index.
        context.owner()
                .setPeriodic(
                        TRIM_MILLIS,
                        due -> index.beyond(options.kept())
                                .forEach(item -> node.news().remove(item.key())));
        return node.news().on(context).follow(this::changed);
    }

    /** Calls a listener for each new item. */
    public void onItem(Consumer<NewsItem> listener) {
        listeners.add(listener);
    }

    /** The newest headline of a symbol from five minutes before a time in milliseconds until a minute after it. */
    public Optional<String> headlineAt(String symbol, long time) {
        return index.newest(Optional.of(symbol), (time + AHEAD_MILLIS) * 1_000, 1).stream()
                .filter(item -> item.time() / 1_000 >= time - EXPLAINS_MILLIS)
                .map(NewsItem::headline)
                .findFirst();
    }

    /** Answers {@code listNews}. */
    public Future<JsonObject> list(ApiRequest request) {
        List<NewsItem> items = index.newest(
                request.text(Parameters.SYMBOL),
                request.whole(Parameters.END_TIME, Long.MAX_VALUE),
                request.number(Parameters.LIMIT, 100));
        return Future.succeededFuture(new Api.News()
                .items(items.stream().map(NewsItem::toJson).toList())
                .json());
    }

    /** Answers {@code sendNews} when the item and its backup are stored. */
    public Future<JsonObject> accept(ApiRequest request) {
        NewsItem item = item(request);
        return PoolPermits.during(
                        inFlight,
                        Party.of(item.vendor()),
                        () -> item.storeIn(node.news().on(Vertx.currentContext())))
                .transform(stored -> {
                    if (stored.failed()) {
                        failures.increment();
                        throw Problem.of(ErrorCode.UNAVAILABLE, "The item may not have been stored. Send it again")
                                .retryAfter(1);
                    }
                    if (!stored.result().equals(item)) {
                        throw Problem.of(ErrorCode.DUPLICATE_NEWS_ID).field("id");
                    }
                    return Future.succeededFuture(item.toJson().json());
                });
    }

    private NewsItem item(ApiRequest request) {
        String vendor = Optional.ofNullable(request.authorization())
                .filter(header -> header.startsWith(BEARER))
                .flatMap(header -> options.tokens().vendor(header.substring(BEARER.length())))
                .orElseThrow(() -> Problem.of(
                                ErrorCode.NOT_AUTHENTICATED,
                                "This endpoint requires a token from the news.tokens setting")
                        .field("Authorization"));
        NewsItem item = NewsItem.of(new JsonObject(Objects.requireNonNull(request.body())).put("vendor", vendor));
        if (item.time() / 1_000 > node.clock().millis() + AHEAD_MILLIS) {
            throw Problem.of(ErrorCode.INVALID_FIELD, "time must be at most 60 s in the future, but is " + item.time())
                    .field("time");
        }
        return item;
    }

    private void changed(String key, @Nullable String text) {
        if (text == null) {
            index.remove(key);
            return;
        }
        NewsItem item = NewsItem.of(new JsonObject(text));
        if (!options.trading() && item.simulated() && item.vendor().equals(NewsItem.SIMULATION)) {
            return;
        }
        index.add(item);
        received.increment();
        listeners.forEach(listener -> listener.accept(item));
    }
}
