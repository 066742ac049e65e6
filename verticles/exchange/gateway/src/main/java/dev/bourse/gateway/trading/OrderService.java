package dev.bourse.gateway.trading;

import dev.bourse.admin.call.Request;
import dev.bourse.admin.call.SpotTerms;
import dev.bourse.exchange.order.EncodedOrder;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.order.SpotFlags;
import dev.bourse.exchange.order.TickDivisor;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.json.OrderDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.order.OrderValues;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Turns a request for one order into its command, and the exchange's answer into a confirmation. It counts in ticks and
 * lots, and the caller has checked the right to the account. REST, WebSocket and the binary gateway read their own
 * requests and write their own answers. Runs on the gateway's context.
 */
public final class OrderService {
    private final ExchangeService exchange;
    private final IntFunction<Future<Void>> loaded;
    private final NewOrder.Builder builder = NewOrder.of(0);
    private final EncodedOrder encoded = new EncodedOrder();

    /** The request for the sequencer's position that a user's replaces wait for. */
    private final Map<String, Future<Void>> synchronising = new HashMap<>();

    /**
     * A command that the exchange has accepted.
     *
     * @param repeated the order with its present state, if the same request has placed it before
     */
    public record Confirmation(
            CommandOutcome outcome,
            CommittedAnswer answer,
            @Nullable Order repeated) {
        public long orderId() {
            return repeated == null ? outcome.orderId() : repeated.id();
        }

        /** The number of the command's last output. */
        public long sequence() {
            return answer.lastOutput();
        }
    }

    /** For the full model. */
    public OrderService(ExchangeService exchange) {
        this(exchange, _ -> Future.succeededFuture());
    }

    /** @param loaded waits until the model has the orders of an account */
    public OrderService(ExchangeService exchange, IntFunction<Future<Void>> loaded) {
        this.exchange = exchange;
        this.loaded = loaded;
    }

    /** Asks the exchange what a new order would do. */
    public Future<Api.OrderPreview> preview(
            Request request, int account, ListedInstrument instrument, OrderValues values) {
        NewOrder order = OrderReader.read(values, instrument.id(), request.connectionId());
        byte[] command = exchange.commands().preview(account, order);
        return exchange.submit(limited(request, instrument, command))
                .map(answer -> OrderDocuments.preview(
                        instrument, order, answer, exchange.model().loans(), account));
    }

    /** Prepares a new order. */
    public PreparedCommand<Confirmation> place(
            Request request, int account, ListedInstrument instrument, OrderValues values) {
        encode(request, account, instrument, values, AccountAccess.keyLimits(request.principal(), instrument), encoded);
        byte[] strict = paid(request, account, encoded.toByteArray());
        byte[] command = request.spot().orElse(SpotTerms.PLAIN).lenient() ? SpotFlags.lenient(strict) : strict;
        return new PreparedCommand<>(command, answer -> placed(account, instrument, command, answer));
    }

    /** The first half of {@link #place}: validates a new order and encodes it, without allocating. */
    public void encode(
            Request request,
            int account,
            ListedInstrument instrument,
            OrderValues values,
            OrderKey limits,
            EncodedOrder into) {
        OrderReader.fill(builder.reset(instrument.id()), values, request.connectionId())
                .encode(exchange.commands().nextCorrelationId(), account, into);
        TickDivisor.name(into, instrument.tickDivisor());
        limits.limit(into);
    }

    /** The second half of {@link #place}: confirms or rejects the order. */
    public Future<Confirmation> placed(
            int account, ListedInstrument instrument, byte[] command, CommittedAnswer answer) {
        CommandOutcome outcome = CommandOutcome.of(answer, 0);
        return outcome.rejection().isEmpty()
                ? confirmed(outcome, answer)
                : repeatedOrRejected(account, instrument, NewOrder.ofCommand(command), outcome, answer);
    }

    /**
     * Waits until the model has the orders that a request replaces. Another process may have confirmed them, so an
     * unknown order costs a round trip to the sequencer. The user's later replaces wait too, because they must not
     * overtake it.
     *
     * @param lookup finds the order of a change, or throws a problem
     */
    public <T> Future<Void> awaitOrders(Request request, List<T> changes, Consumer<T> lookup) {
        String user = request.principal().user();
        return exchange.caughtUp().compose(_ -> {
            if (!synchronising.containsKey(user) && changes.stream().anyMatch(change -> isUnknown(change, lookup))) {
                Future<Void> current = exchange.synchronise();
                synchronising.put(user, current);
                return current.onComplete(_ -> synchronising.remove(user));
            }
            return synchronising.getOrDefault(user, Future.succeededFuture());
        });
    }

    private static <T> boolean isUnknown(T change, Consumer<T> lookup) {
        try {
            lookup.accept(change);
            return false;
        } catch (Problem rejected) {
            return rejected.code() == ErrorCode.UNKNOWN_ORDER;
        }
    }

    /** Prepares the change of an order. */
    public PreparedCommand<Confirmation> replace(Request request, int account, Order order, OrderValues values) {
        byte[] command = exchange.commands()
                .replace(
                        account,
                        order.id(),
                        values.valueOrZero(OrderField.PRICE),
                        values.valueOrZero(OrderField.QUANTITY),
                        values.valueOrZero(OrderField.STOP_PRICE));
        byte[] whole = paid(request, account, OrderReader.change(values).addTo(command));
        return new PreparedCommand<>(limited(request, order.instrument(), whole), answer -> {
            CommandOutcome outcome = CommandOutcome.of(answer, order.id());
            return outcome.rejection().isEmpty()
                    ? confirmed(outcome, answer)
                    : rejected(outcome, order.instrument(), order.terms().isBuy());
        });
    }

    /** Prepares the cancellation of an order. */
    public PreparedCommand<Confirmation> cancel(int account, OrderReference name) {
        return new PreparedCommand<>(exchange.commands().cancel(account, name), answer -> cancelled(name.id(), answer));
    }

    /** Confirms or rejects a cancel. The order ID is 0 if the request had a client order ID. */
    public static Future<Confirmation> cancelled(long orderId, CommittedAnswer answer) {
        CommandOutcome outcome = CommandOutcome.of(answer, orderId);
        return outcome.rejection().isEmpty()
                ? confirmed(outcome, answer)
                : Future.failedFuture(Rejections.problem(outcome.rejection().get()));
    }

    /** Adds the ticks in which a command counts, and the limits of the caller's key. */
    private static byte[] limited(Request request, ListedInstrument instrument, byte[] command) {
        return AccountAccess.keyLimits(request.principal(), instrument).limit(instrument.withDivisor(command));
    }

    /** Forbids a command to borrow if its caller must not. A cash account cannot anyway. */
    private byte[] paid(Request request, int account, byte[] command) {
        return request.spot().filter(terms -> !terms.borrows()).isPresent()
                        && exchange.model().loans().credits().containsKey(account)
                ? SpotFlags.cashOnly(command)
                : command;
    }

    private static Future<Confirmation> confirmed(CommandOutcome outcome, CommittedAnswer answer) {
        return Future.succeededFuture(new Confirmation(outcome, answer, null));
    }

    private Future<Confirmation> repeatedOrRejected(
            int account, ListedInstrument instrument, NewOrder order, CommandOutcome outcome, CommittedAnswer answer) {
        RejectReason reason = outcome.rejection().orElseThrow();
        if (reason == RejectReason.DUPLICATE_CLIENT_ORDER_ID) {
            // If the member cannot be loaded, a duplicate error still tells the client that its order exists.
            return loaded.apply(account)
                    .transform(_ -> exchange.reached(answer.lastOutput()))
                    .map(_ -> new Confirmation(outcome, answer, repeated(account, order)));
        }
        // A take profit waits on the other side of the last price.
        boolean mirrored = order.isIfTouched() && reason == RejectReason.STOP_WOULD_TRIGGER;
        return rejected(outcome, instrument, order.isBuy() != mirrored);
    }

    private Future<Confirmation> rejected(CommandOutcome outcome, ListedInstrument instrument, boolean buy) {
        return Future.failedFuture(
                outcome.problem(instrument, buy, exchange.model().loans()).orElseThrow());
    }

    /**
     * Finds the order that a request repeats. Another order with the same client order id is rejected, and so is one
     * that can no longer be compared.
     */
    private Order repeated(int account, NewOrder order) {
        Order existing = exchange.model()
                .account(account)
                .flatMap(found -> found.orderOfClient(order.clientOrderId()))
                .filter(Order::isComplete)
                .orElseThrow(() -> Rejections.problem(RejectReason.DUPLICATE_CLIENT_ORDER_ID));
        if (!order.repeats(existing.placed())) {
            throw Problem.of(
                            ErrorCode.DUPLICATE_CLIENT_ORDER_ID,
                            "The client order ID is already used by order " + existing.id())
                    .field("clientOrderId");
        }
        return existing;
    }
}
