package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.gateway.backoffice.market.MarketDefinition.Listing;
import dev.bourse.gateway.backoffice.store.MarketStore;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the exchange follow a market file, by the same calls as an operator, so that the audit log has them.
 *
 * <p>It compares three things: the file, the file that was applied last, and the exchange. It lists what is missing,
 * and sets the values that have changed in the file. So a restart undoes no change of an operator. The file is stored
 * last, and a value that the exchange has already needs no call, so the next start completes an update that was cut
 * off. Runs on the gateway's context.
 */
public final class MarketUpdate {
    private static final Retry UNTIL_ANSWERED =
            new Retry(Duration.ofMillis(100), Duration.ofSeconds(2), Integer.MAX_VALUE);
    /** These errors mean that another gateway, or the calendar, has just made the same change. */
    private static final Set<ErrorCode> DONE =
            Set.of(ErrorCode.ASSET_EXISTS, ErrorCode.INSTRUMENT_EXISTS, ErrorCode.INVALID_PHASE);

    /** Listings that are applied concurrently, so that their calls share the fsyncs of the audit log and journal. */
    private static final int BATCH = 32;

    private static final int SHOWN_DIGITS = 12;
    private static final int SHOWN_SYMBOLS = 10;

    private final Context context;
    private final ExchangeService exchange;
    private final Calls calls;
    private final MarketDefinition definition;
    private final Principal operator;
    private final JsonObject last;
    private final JsonObject next = new JsonObject();
    private final List<String> notes = new ArrayList<>();
    private final boolean real;
    private boolean skippedMargin;
    private int changes;

    /**
     * What an update has done.
     *
     * @param summary one sentence
     * @param notes a sentence for each difference between the file and the exchange that remains
     */
    public record Result(String summary, List<String> notes) {}

    private MarketUpdate(FeatureContext gateway, Calls calls, MarketDefinition definition, JsonObject last) {
        context = gateway.context();
        real = gateway.market().real();
        exchange = gateway.exchange();
        this.calls = calls;
        this.definition = definition;
        this.last = last;
        String credential = "file:" + definition.file.sha256().substring(0, SHOWN_DIGITS);
        operator = new Principal("~market", Role.OPERATOR, credential, Set.of(Scope.OPERATE));
    }

    /**
     * Applies a file, and waits for the exchange and the database as long as they do not answer. Fails with a
     * {@link StartFailure} and changes nothing if the file changes what cannot change.
     */
    public static Future<Result> apply(
            FeatureContext gateway, Calls calls, MarketStore store, MarketDefinition definition) {
        ExchangeService exchange = gateway.exchange();
        return exchange.declared()
                .compose(declared -> UNTIL_ANSWERED.call(
                        gateway.vertx(),
                        MarketUpdate::isTemporary,
                        () -> store.applied()
                                .compose(last -> exchange.synchronise()
                                        .compose(current ->
                                                new MarketUpdate(gateway, calls, definition, last).run(store)))));
    }

    private static boolean isTemporary(Throwable failure) {
        return failure instanceof Problem problem && problem.code().status() > 500;
    }

    private Future<Result> run(MarketStore store) {
        StartFailure.unlessEmpty(definition.listings.stream()
                .flatMap(listing -> conflicts(listing).stream())
                .toList());
        return each(batches(), batch -> later().compose(turn -> apply(batch)))
                .compose(applied -> store.save(next))
                .map(saved -> result());
    }

    /** The listings in the order of the file. No batch mixes kinds, because an instrument needs its assets. */
    private List<List<Listing>> batches() {
        return Stream.of(Listed.Kind.ASSET, Listed.Kind.INSTRUMENT)
                .flatMap(kind -> definition.listings.stream()
                        .filter(listing -> listing.kind() == kind)
                        .gather(Gatherers.windowFixed(BATCH)))
                .toList();
    }

    /** Waits for all listings even if one fails, so that a retry does not overlap with them. */
    private Future<Void> apply(List<Listing> batch) {
        return Future.join(batch.stream().map(this::apply).toList()).mapEmpty();
    }

    /**
     * Yields to other work of the context, so that thousands of listings that need no call do not overflow the stack.
     */
    private Future<Void> later() {
        return Future.future(turn -> context.runOnContext(turn::complete));
    }

    private List<String> conflicts(Listing listing) {
        List<String> conflicts = new ArrayList<>();
        find(listing)
                .ifPresent(listed -> listing.wanted().fixed().forEach(field -> {
                    Object present = listed.fixed().getValue(field.getKey());
                    if (!field.getValue().equals(present) && !wasRenamed(field.getKey(), field.getValue(), present)) {
                        conflicts.add(place(listing) + field.getKey() + " must be " + present + ", but is "
                                + field.getValue() + ". It cannot change after listing, so use another symbol");
                    }
                }));
        return conflicts;
    }

    /** The file may still have a symbol that a corporate action has changed. */
    private boolean wasRenamed(String field, Object wanted, Object present) {
        return Set.of("symbol", "base").contains(field)
                && exchange.model()
                        .asset(wanted.toString())
                        .filter(asset -> asset.symbol().equals(present))
                        .isPresent();
    }

    private Future<Void> apply(Listing listing) {
        if (instrument(listing).filter(ListedInstrument::isDelisted).isPresent()) {
            notes.add(place(listing) + "is permanently delisted, remove it from the file");
            return Future.succeededFuture();
        }
        String key = Fields.wireName(listing.kind()) + " " + listing.symbol();
        boolean missing = find(listing).isEmpty();
        boolean first = missing || !last.containsKey(key);
        JsonObject before = first ? new JsonObject() : last.getJsonObject(key);
        JsonObject after = new JsonObject();
        next.put(key, after);
        Future<Void> listed =
                missing ? call(listing, listing.kind().add, Map.of(), listing.request()) : Future.succeededFuture();
        return listed.compose(added -> each(listing.wanted().rules().keySet(), call -> {
                    Map<String, @Nullable Object> body = changes(listing, call, before, after);
                    return body.isEmpty()
                            ? Future.succeededFuture()
                            : call(listing, call, Map.of(listing.kind().parameter, listing.symbol()), body);
                }))
                .compose(set -> first ? open(listing) : Future.succeededFuture());
    }

    /**
     * The values that a call must set. A field that has left the file gets its default again.
     *
     * @param before the values of the last file
     * @param after receives the values of this one
     */
    private Map<String, @Nullable Object> changes(Listing listing, Call call, JsonObject before, JsonObject after) {
        JsonObject present =
                Objects.requireNonNull(find(listing).orElseThrow().rules().get(call));
        if (real && call == Call.SET_MARGIN_TERMS) {
            skippedMargin |= present.fieldNames().stream().anyMatch(listing.named()::contains);
            return Map.of();
        }
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        Objects.requireNonNull(listing.wanted().rules().get(call)).getMap().forEach((field, value) -> {
            boolean named = listing.named().contains(field);
            if (named) {
                after.put(field, String.valueOf(value));
            }
            // The reference price is only the initial centre of the price band. Trades move it.
            boolean outdated = field.equals("referencePrice") && (!named || !isUntraded(listing));
            if (outdated || Objects.equals(value, present.getValue(field))) {
                return;
            }
            if (!Objects.equals(before.getString(field), after.getString(field))) {
                body.put(field, value instanceof Number number ? new BigDecimal(number.toString()) : value);
            } else if (named) {
                notes.add(place(listing) + field + " remains " + present.getValue(field)
                        + ", because an operator set it. The file specifies " + value);
            }
        });
        return body;
    }

    /** A new instrument is closed until the calendar's next transition, so it joins the phase of the market here. */
    private Future<Void> open(Listing listing) {
        Phase phase = exchange.model().plan().phase();
        boolean closed = instrument(listing)
                .filter(found -> found.phase() == Phase.CLOSED)
                .isPresent();
        if (!closed || phase == Phase.CLOSED || !isUntraded(listing)) {
            return Future.succeededFuture();
        }
        if (exchange.model().isHalted()) {
            notes.add(place(listing) + "is closed, because the market is halted. Open it after the halt");
            return Future.succeededFuture();
        }
        return call(
                listing,
                Call.CHANGE_PHASE,
                Map.of("symbol", listing.symbol()),
                Map.of("phase", Fields.wireName(phase)));
    }

    private Future<Void> call(
            Listing listing, Call call, Map<String, String> parameters, Map<String, ? extends @Nullable Object> body) {
        Request request = new Request(
                operator,
                Address.parse("127.0.0.1"),
                new Fields(new HashMap<>(parameters)),
                new Fields(new LinkedHashMap<>(body)));
        return calls.answer(call, request)
                .onSuccess(done -> changes++)
                .<Void>mapEmpty()
                .recover(failure -> {
                    if (!(failure instanceof Problem problem) || isTemporary(problem)) {
                        return Future.failedFuture(failure);
                    }
                    return DONE.contains(problem.code())
                            ? exchange.caughtUp()
                            : Future.failedFuture(new StartFailure(place(listing) + problem.detail(), problem));
                });
    }

    private Result result() {
        List<String> others = exchange.model().instruments().stream()
                .filter(instrument -> !instrument.isDelisted())
                .filter(instrument -> instrument.formerSymbols().stream()
                        .noneMatch(former -> next.containsKey("instrument " + former)))
                .map(ListedInstrument::symbol)
                .filter(symbol -> !next.containsKey("instrument " + symbol))
                .toList();
        if (!others.isEmpty()) {
            notes.add(definition.file.name()
                    + ": instruments missing from the file stay listed until an operator delists them: "
                    + String.join(", ", others.subList(0, Math.min(others.size(), SHOWN_SYMBOLS)))
                    + (others.size() > SHOWN_SYMBOLS ? " and " + (others.size() - SHOWN_SYMBOLS) + " more" : ""));
        }
        if (skippedMargin) {
            notes.add(definition.file.name()
                    + ": warning: margin terms are ignored, because a real market is prefunded. Remove them");
        }
        String made = changes == 0 ? "no changes" : changes == 1 ? "1 change" : changes + " changes";
        return new Result(definition.file.name() + " was applied with " + made, List.copyOf(notes));
    }

    private Optional<Listed> find(Listing listing) {
        return Listed.find(exchange.model(), listing.kind(), listing.symbol());
    }

    private Optional<ListedInstrument> instrument(Listing listing) {
        return listing.kind() == Listed.Kind.INSTRUMENT
                ? exchange.model().instrument(listing.symbol())
                : Optional.empty();
    }

    private boolean isUntraded(Listing listing) {
        return instrument(listing).filter(found -> found.lastPrice() == 0).isPresent();
    }

    private String place(Listing listing) {
        return definition.file.at(listing.line()) + Fields.wireName(listing.kind()) + " " + listing.symbol() + ": ";
    }

    /** Runs the action for one element after the other. */
    private static <T> Future<Void> each(Collection<T> all, Function<T, Future<Void>> action) {
        Future<Void> done = Future.succeededFuture();
        for (T one : all) {
            done = done.compose(before -> action.apply(one));
        }
        return done;
    }
}
