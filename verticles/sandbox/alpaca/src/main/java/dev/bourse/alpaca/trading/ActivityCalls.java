package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable.Action;
import io.vertx.core.Future;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Lists the activities of an account in pages. */
final class ActivityCalls {
    private static final int PAGE = 100;
    /** With a date, Alpaca sends all activities at once. */
    private static final int PAGE_OF_DATE = 10_000;

    private final Blotters blotters;

    ActivityCalls(Blotters blotters) {
        this.blotters = blotters;
    }

    Action list(AlpacaRequest request) {
        AlpacaFields query = request.query();
        Predicate<AccountLedger.Activity> wanted = types(request).and(times(query));
        Optional<String> order = query.text("order_id");
        boolean ascending =
                query.choice("direction", "asc", "desc").orElse("desc").equals("asc");
        int size = query.has("date")
                ? query.whole("page_size", PAGE_OF_DATE, 1, PAGE_OF_DATE)
                : query.whole("page_size", PAGE, 1, PAGE);
        long after = query.text("page_token").map(ActivityCalls::place).orElse(ascending ? -1 : Long.MAX_VALUE);
        return blotters.reading(request, blotter -> {
            NavigableMap<Long, AccountLedger.Activity> all = blotter.ledger.activities();
            return Future.succeededFuture((ascending ? all : all.descendingMap())
                    .tailMap(after, false).values().stream()
                            .filter(wanted.and(activity ->
                                    order.map(activity.orderId()::equals).orElse(true)))
                            .flatMap(activity -> activity.document().stream())
                            .limit(size)
                            .toList());
        });
    }

    private static Predicate<AccountLedger.Activity> types(AlpacaRequest request) {
        Set<String> types = Set.copyOf(
                request.variable().isEmpty() ? request.query().list("activity_types") : List.of(request.variable()));
        Optional<Boolean> trades = request.query()
                .choice("category", "trade_activity", "non_trade_activity")
                .map("trade_activity"::equals);
        return activity ->
                trades.map(wanted -> wanted == activity.type().equals("FILL")).orElse(true)
                        && (types.isEmpty()
                                || types.contains(activity.type())
                                || (types.contains("TRANS") && activity.type().startsWith("CS"))
                                || (types.contains("JNL") && activity.type().startsWith("JNL")));
    }

    private static Predicate<AccountLedger.Activity> times(AlpacaFields query) {
        Optional<LocalDate> date = query.date("date");
        long after = date.map(day -> start(day) - 1).orElse(Long.MIN_VALUE);
        long until = date.map(day -> start(day.plusDays(1))).orElse(Long.MAX_VALUE);
        long first = Math.max(
                after,
                query.time("after", ZoneOffset.UTC).map(AlpacaValues::micros).orElse(after));
        long last = Math.min(
                until,
                query.time("until", ZoneOffset.UTC).map(AlpacaValues::micros).orElse(until));
        return activity -> activity.micros() > first && activity.micros() < last;
    }

    private static long start(LocalDate date) {
        return AlpacaValues.micros(date.atStartOfDay(MarketHours.NEW_YORK).toInstant());
    }

    private static long place(String token) {
        return AlpacaIds.parse(token.substring(token.lastIndexOf(':') + 1))
                .map(id -> AccountLedger.place(id.number(), id.version()))
                .orElseThrow(() -> AlpacaError.invalid(
                        "invalid page_token: it must be the ID of an activity, but is '" + token + "'"));
    }
}
