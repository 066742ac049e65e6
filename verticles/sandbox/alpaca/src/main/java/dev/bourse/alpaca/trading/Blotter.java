package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.Account;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An account as Alpaca's clients see it, built from the events that the gateway stores. Its requests take turns, so
 * that each order is checked against all earlier ones. Runs on the venue's context.
 */
final class Blotter {
    /** So many outputs are read at a time, and the thread does other work in between. */
    private static final int SLICE = 500;

    private static final int MAX_WAITING = 500;

    final Account account;
    final AccountLedger ledger;
    final AlpacaOrders orders;
    private final TradingVenue venue;
    private final Set<Listener> listeners = new LinkedHashSet<>();
    private Future<?> turns = Future.succeededFuture();
    private int waiting;
    private long sequence;
    private boolean loaded;
    private boolean updateWaits;

    /** Whether a command has timed out. It may still be executed, so the next request must wait for it. */
    private boolean inDoubt;

    /** A stream of the account's updates. */
    interface Listener {
        void send(JsonObject update);

        /** Updates were lost. */
        void interrupt();
    }

    Blotter(TradingVenue venue, MarketHours hours, Account account) {
        this.venue = venue;
        this.account = account;
        ledger = new AccountLedger(venue, account);
        orders = new AlpacaOrders(hours, ledger, update -> {
            if (!listeners.isEmpty()) {
                JsonObject data = update.get();
                List.copyOf(listeners).forEach(listener -> listener.send(data));
            }
        });
    }

    /** Runs a task once the earlier ones have ended, and all events have been applied. */
    <T> Future<T> inTurn(Supplier<Future<T>> task) {
        if (waiting >= MAX_WAITING) {
            return Future.failedFuture(
                    AlpacaError.tooManyRequests().because(MAX_WAITING + " requests are still pending"));
        }
        return enqueue(task);
    }

    /** Runs a task in its turn after a routing delay. The task's request was accepted, so no limit applies. */
    void afterTransit(Transit transit, Supplier<Future<Void>> arrival) {
        venue.routing().schedule(account.id(), transit.delay(), () -> enqueue(arrival));
    }

    private <T> Future<T> enqueue(Supplier<Future<T>> task) {
        waiting++;
        Future<T> result = turns.transform(_ -> inDoubt ? synchronise().onSuccess(_ -> inDoubt = false) : catchUp())
                .compose(_ -> task.get());
        turns = result.andThen(ended -> {
            waiting--;
            inDoubt |= (ended.cause() instanceof Problem problem && problem.code() == ErrorCode.UNKNOWN_OUTCOME)
                    || (ended.cause() instanceof AlpacaError error && error.status() == 504);
        });
        return result;
    }

    /** Applies the new events as soon as no request is in the middle of its turn. */
    void update() {
        if (!updateWaits) {
            updateWaits = true;
            turns = turns.transform(_ -> {
                updateWaits = false;
                return catchUp();
            });
        }
    }

    /** Applies the new events. Call it during a turn. */
    Future<Void> catchUp() {
        sequence = AccountTrader.replay(account, sequence, SLICE, ledger::apply, event -> {
            if (StockAssets.isStock(event.order().instrument())) {
                orders.apply(event);
            }
        });
        if (!AccountTrader.hasEventsAfter(account, sequence)) {
            caughtUp();
            return Future.succeededFuture();
        }
        return Future.<Void>future(later -> venue.vertx().runOnContext(later::complete))
                .compose(_ -> catchUp());
    }

    /** Applies the events of a request that the exchange has accepted, and returns its order as it was at first. */
    Future<JsonObject> answer(AlpacaOrders.SentTerms terms) {
        Promise<JsonObject> answer = Promise.promise();
        orders.expect(terms, answer::complete);
        return catchUp().compose(_ -> {
            orders.expectNothing();
            answer.tryFail(Problem.of(
                    ErrorCode.UNKNOWN_OUTCOME, "The command was executed, but its order is no longer stored"));
            return answer.future();
        });
    }

    /** Also catches up with the orders that are in flight, or that came through another gateway. */
    Future<Void> synchronise() {
        return venue.synchronise(account).compose(_ -> catchUp());
    }

    /** Finds an order during a turn. A client that gets "not found" places it again, so the exchange is asked first. */
    Future<AlpacaOrder> find(String name, Function<String, Optional<AlpacaOrder>> search) {
        return (search.apply(name).isPresent() ? Future.<Void>succeededFuture() : synchronise())
                .map(_ -> search.apply(name).orElseThrow(() -> AlpacaError.of(404, "order not found for " + name)));
    }

    Future<AlpacaOrder> find(String id) {
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw AlpacaError.invalid("invalid order_id: it must be a UUID, but is '" + id + "'");
        }
        return find(id, _ -> AlpacaIds.parse(id).flatMap(orders::find));
    }

    /** Whether the gateway has dropped events that were not applied yet. */
    boolean hasFallenBehind() {
        return loaded && account.forgotten(true) > sequence;
    }

    Set<Listener> listeners() {
        return listeners;
    }

    private void caughtUp() {
        if (!loaded) {
            loaded = true;
            ledger.adopt();
            account.openOrders(0).stream()
                    .filter(order -> StockAssets.isStock(order.instrument()))
                    .forEach(orders::adopt);
        }
        sequence = Math.max(sequence, venue.sequence());
        orders.advance(venue.marketMicros());
        orders.forget(account.forgotten(), sequence);
        ledger.forget(account.forgotten(true));
    }
}
