package dev.bourse.admin.alerts;

import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.ExchangeView.Listing;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.users.RandomIds;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The calls for a user's own alerts, firings and webhook. */
final class AlertCalls {
    private static final int MAX_TEXT_LENGTH = 64;
    private static final int SECRET_BYTES = 32;
    private static final int REMEMBERED = 10_000;
    private static final String NO_ANALYSIS = "Alerts require the signal pipeline, which is not responding";

    private final AdminContext admin;
    private final AlertBooks books;
    private final AnalysisChecks analysis;
    private final WebhookClient client;
    private final Deliveries deliveries;
    private final SecureRandom random;
    /** These calls reach the database, so their limits are far below that of orders. */
    private final TokenBuckets<String> reads = new TokenBuckets<>(10, 200, REMEMBERED);

    private final TokenBuckets<String> verifiedChanges = new TokenBuckets<>(2, 150, REMEMBERED);
    private final TokenBuckets<String> otherChanges = new TokenBuckets<>(0.5, 50, REMEMBERED);
    private final TokenBuckets<String> lookups = new TokenBuckets<>(0.1, 10, REMEMBERED);

    AlertCalls(
            AdminContext admin,
            AlertBooks books,
            AnalysisChecks analysis,
            WebhookClient client,
            Deliveries deliveries,
            SecureRandom random) {
        this.admin = admin;
        this.books = books;
        this.analysis = analysis;
        this.client = client;
        this.deliveries = deliveries;
        this.random = random;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.ALERTS, this::list)
                .putIndependent(Call.SET_ALERT, this::set)
                .putIndependent(Call.DELETE_ALERT, request -> change(request, book -> book.remove(id(request))))
                .putIndependent(Call.MARK_FIRINGS_SEEN, this::markSeen)
                .putIndependent(Call.SET_WEBHOOK, this::setWebhook)
                .putIndependent(Call.DELETE_WEBHOOK, request -> change(request, AlertBook::withoutWebhook))
                .putIndependent(
                        Call.TEST_WEBHOOK,
                        request -> deliveries
                                .test(admit(request), RandomIds.next(random))
                                .map(outcome -> Reply.ok(AlertJson.document(outcome))));
    }

    private Future<Reply> list(Request request) {
        String user = request.principal().user();
        String known = String.valueOf(books.version(user));
        if (request.parameters().version().textOr("").equals(known)) {
            return Future.succeededFuture(Reply.ok(new Api.AlertList().version(known)));
        }
        reads.admit(user, admin.clock().monotonicNanos());
        return all(user);
    }

    private Future<Reply> all(String user) {
        return books.read(user)
                .map(read -> Reply.ok(
                        AlertJson.document(read.book(), books.limits(user)).version(String.valueOf(read.version()))));
    }

    private Future<Reply> set(Request request) {
        String user = admit(request);
        String id = id(request);
        var body = new Body.NewAlert(request.body());
        String type = body.type().string();
        List<Field> unused = switch (type) {
            case "price" -> List.of(body.engine(), body.class_(), body.repeat(), body.scan(), body.name());
            case "signal" -> List.of(body.price(), body.direction(), body.scan(), body.name());
            default ->
                List.of(body.symbol(), body.price(), body.direction(), body.engine(), body.class_(), body.repeat());
        };
        for (Field field : unused) {
            if (field.isPresent()) {
                throw Problem.of(ErrorCode.INVALID_FIELD, field.name() + " is not allowed with the type " + type)
                        .field(field.name());
            }
        }
        return (type.equals("scan") ? onScan(id, body, user) : onInstrument(id, body))
                .compose(alert -> books.change(user, book -> book.put(alert, books.limits(user)))
                        .map(Reply.ok(AlertJson.document(alert))));
    }

    private Future<Alert> onInstrument(String id, Body.NewAlert body) {
        Function<Api.ConditionResult, Alert.Condition> condition = condition(body);
        return present(body)
                .map(now -> new Alert(
                        id,
                        now.symbol().orElseThrow(),
                        condition.apply(now),
                        now.nextTime().orElseThrow(),
                        now.splitTime().orElseThrow()));
    }

    /** Refuses a wrong scan. The instruments that are in it already fire nothing. */
    private Future<Alert> onScan(String id, Body.NewAlert body, String user) {
        String scan = body.scan().text();
        String name = body.name().textOr("");
        return analysis.check(List.of(AlertJson.condition(scan, user, admin.users())))
                .otherwise(List.of(new Api.ConditionResult().status("unavailable")))
                .map(List::getFirst)
                .map(result -> switch (result.status()) {
                    case "waiting" ->
                        new Alert(
                                id,
                                "",
                                new Alert.OnScan(scan, name, result.symbols()),
                                admin.marketClock().millis() * 1_000,
                                0);
                    case "unknown" ->
                        throw Problem.of(
                                        ErrorCode.INVALID_FIELD, result.detail().orElseThrow())
                                .field("scan");
                    default ->
                        throw Problem.of(ErrorCode.UNAVAILABLE, result.detail().orElse(NO_ANALYSIS))
                                .retryAfter(1);
                });
    }

    /** Returns a function of the instrument's current state, because the default direction depends on the price. */
    private static Function<Api.ConditionResult, Alert.Condition> condition(Body.NewAlert body) {
        if (body.type().string().equals("signal")) {
            Alert.Condition signal = new Alert.OnSignal(
                    body.engine().textOr(""),
                    body.class_().textOr(""),
                    body.repeat().flag());
            return now -> signal;
        }
        BigDecimal price = new BigDecimal(body.price().text(MAX_TEXT_LENGTH));
        return now -> {
            boolean isBelow =
                    now.price().filter(last -> price.compareTo(last) < 0).isPresent();
            Alert.Direction usual = isBelow ? Alert.Direction.FALLS : Alert.Direction.RISES;
            return new Alert.OnPrice(body.direction().choice(List.of(Alert.Direction.values()), usual), price);
        };
    }

    /** Returns the instrument's current state, and refuses an alert that could never fire. */
    private Future<Api.ConditionResult> present(Body.NewAlert body) {
        String symbol = body.symbol().text(Instrument.LONGEST_SYMBOL);
        if (admin.exchange().listing(symbol).filter(Listing::isDelisted).isPresent()) {
            throw Problem.of(ErrorCode.INSTRUMENT_DELISTED, "The instrument " + symbol + " is delisted")
                    .field("symbol");
        }
        Api.MarketCondition query = new Api.MarketCondition().symbol(symbol).type("present");
        if (body.engine().isPresent()) {
            query.engine(body.engine().text());
        }
        if (body.class_().isPresent()) {
            query.class_(body.class_().text());
        }
        return analysis.check(List.of(query))
                .otherwise(List.of(new Api.ConditionResult().status("unavailable")))
                .map(results -> switch (results.getFirst().status()) {
                    case "waiting" -> withPrice(results.getFirst());
                    case "unknown" -> {
                        String field = results.getFirst().missing().orElse("symbol");
                        if (!field.equals("symbol")) {
                            throw Problem.of(
                                            ErrorCode.INVALID_FIELD,
                                            results.getFirst().detail().orElseThrow())
                                    .field(field);
                        }
                        yield beforeFirstTrade(symbol);
                    }
                    default ->
                        throw Problem.of(ErrorCode.UNAVAILABLE, NO_ANALYSIS).retryAfter(1);
                });
    }

    /** The analysis may know a listed instrument only from its first trade on. */
    private Api.ConditionResult beforeFirstTrade(String symbol) {
        Listing listed = admin.exchange()
                .listing(symbol)
                .orElseThrow(
                        () -> Problem.of(ErrorCode.UNKNOWN_INSTRUMENT, "No instrument has the symbol '" + symbol + "'")
                                .field("symbol"));
        return withPrice(new Api.ConditionResult().symbol(listed.symbol()).splitTime(0));
    }

    /** While the analysis has no price of a listed instrument, the exchange gives price and time. */
    private Api.ConditionResult withPrice(Api.ConditionResult present) {
        if (present.price().isEmpty()) {
            present.symbol()
                    .flatMap(admin.exchange()::listing)
                    .ifPresent(listed -> present.price(listed.price())
                            .nextTime(admin.marketClock().millis() * 1_000));
        }
        return present;
    }

    private Future<Reply> markSeen(Request request) {
        long number = new Body.SeenFirings(request.body()).number().positive();
        return change(request, book -> book.seenUpTo(number));
    }

    private Future<Reply> setWebhook(Request request) {
        String user = admit(request);
        String url = new Body.NewAlertWebhook(request.body()).url().text();
        lookups.admit(user, admin.clock().monotonicNanos());
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        String secret = "whsec_" + Base64.getEncoder().encodeToString(bytes);
        return client.locate(WebhookTargets.parse(url), admin.users().isVerified(user))
                .recover(failure -> Future.failedFuture(
                        failure instanceof Problem
                                ? failure
                                : Problem.of(ErrorCode.UNAVAILABLE, "The DNS lookup for the URL's host timed out")
                                        .retryAfter(1)))
                .compose(address -> books.change(user, book -> book.withWebhook(url, secret)))
                .map(change ->
                        Reply.ok(AlertJson.document(change.after().webhook().orElseThrow())
                                .secret(secret)));
    }

    private Future<Reply> change(Request request, UnaryOperator<AlertBook> rule) {
        String user = admit(request);
        return books.change(user, rule).compose(changed -> all(user));
    }

    /** Applies the rate limit for changes, and returns the user's name. */
    private String admit(Request request) {
        String user = request.principal().user();
        (admin.users().isVerified(user) ? verifiedChanges : otherChanges)
                .admit(user, admin.clock().monotonicNanos());
        return user;
    }

    private static String id(Request request) {
        return request.parameters().id().text(MAX_TEXT_LENGTH);
    }
}
