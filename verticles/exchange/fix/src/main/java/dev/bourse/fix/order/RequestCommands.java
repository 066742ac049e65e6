package dev.bourse.fix.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.SetCancelTimerEncoder;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import quickfix.FieldNotFound;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.StopPx;

/** Encodes the command for the next request of a session. Not thread-safe. */
final class RequestCommands {
    private final OrderClient client;
    private final RequestQueue requests;
    private final byte[] command = new byte[CommandWriter.LONGEST];
    private final CommandWriter writer = new CommandWriter(new UnsafeBuffer(command));

    RequestCommands(OrderClient client, RequestQueue requests) {
        this.client = client;
        this.requests = requests;
    }

    byte[] place(OrderFields fields, int account, ListedInstrument instrument) throws FieldNotFound {
        NewOrder order = fields.order(instrument, client.connectionId());
        long id = requests.nextCorrelationId();
        return client.keyLimits(instrument)
                .limit(instrument.withDivisor(
                        fields.isDryRun() ? order.dryRun(id, account) : order.command(id, account)));
    }

    /** @param known null until the exchange has accepted the order */
    byte[] replace(OrderFields fields, OrderIdentity order, ListedInstrument instrument, @Nullable SessionOrder known)
            throws FieldNotFound {
        Optional<Order> stored =
                known == null ? Optional.empty() : client.model().order(known.id);
        // An open order is in the model, or its request is pending.
        NewOrder placed = stored.map(Order::terms)
                .or(() -> Optional.ofNullable(requests.find(order.firstClientId()))
                        .filter(PendingRequest::isOrder)
                        .map(PendingRequest::placed))
                .orElseThrow(() ->
                        Problem.of(ErrorCode.UNKNOWN_ORDER, "The order '" + order.firstClientId() + "' is not open"));
        long stopPrice = fields.steps("StopPx", StopPx.FIELD, instrument.tick());
        long stopBefore =
                known == null ? placed.triggerPrice() : known.converted(known.stopPrice, instrument.tickDivisor());
        fields.requireOnlyReplaceable(placed, instrument, known, fields.has(StopPx.FIELD) ? stopPrice : stopBefore);

        boolean triggered = stored.filter(Order::isTriggered).isPresent();
        OrderChange change = fields.change(placed, instrument, triggered);
        long id = requests.nextCorrelationId();
        ReplaceOrderEncoder replace = order.isNamedById()
                ? writer.replace(id, order.account(), order.id())
                : writer.replace(id, order.account(), order.firstClientId());
        replace.price(fields.steps("Price", Price.FIELD, instrument.tick()))
                .quantity(fields.steps("OrderQty", OrderQty.FIELD, instrument.lot()));
        // Clients repeat the stop price of an order that was triggered, which the exchange would reject.
        if (stopPrice != stopBefore || !triggered) {
            replace.stopPrice(stopPrice);
        }
        return client.keyLimits(instrument).limit(instrument.withDivisor(change.addTo(written(CommandWriter.REPLACE))));
    }

    byte[] cancel(OrderIdentity order) {
        long id = requests.nextCorrelationId();
        return written(
                order.isNamedById()
                        ? writer.cancelOrder(id, order.account(), order.id())
                        : writer.cancelOrder(id, order.account(), order.firstClientId()));
    }

    /** @param instrument 0 for all */
    byte[] cancelAll(int account, int instrument, Sides sides) {
        return written(writer.cancelAllOfAccount(
                requests.nextCorrelationId(),
                account,
                instrument == 0 ? CommandWriter.ALL_INSTRUMENTS : instrument,
                sides));
    }

    /** @param seconds 0 turns the dead man's switch off */
    byte[] cancelAfter(int account, long seconds) {
        long micros = seconds == 0 ? SetCancelTimerEncoder.timeoutNullValue() : TimeUnit.SECONDS.toMicros(seconds);
        return written(writer.setCancelTimer(requests.nextCorrelationId(), account, 0, micros));
    }

    private byte[] written(int length) {
        return Arrays.copyOf(command, length);
    }
}
