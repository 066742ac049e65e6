package dev.bourse.fix.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.SetCancelTimerEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import quickfix.FieldNotFound;
import quickfix.field.DisplayQty;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.OrdType;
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

    byte[] place(OrderFields fields, OrderIdentity order, ListedInstrument instrument) throws FieldNotFound {
        OrderExtensions extensions = new OrderExtensions(fields);
        OrderType type = fields.type();
        Step lot = instrument.lot();
        writer.place(requests.nextCorrelationId(), order.account(), order.instrument())
                .clientOrderId(order.firstClientId())
                .side(order.buy() ? Side.BUY : Side.SELL)
                .orderType(type)
                .timeInForce(fields.timeInForce(type))
                .quantity(Math.max(0, fields.steps("OrderQty", OrderQty.FIELD, lot)))
                .price(fields.steps("Price", Price.FIELD, instrument.tick()))
                .stopPrice(
                        extensions.isOco()
                                ? PlaceOrderEncoder.stopPriceNullValue()
                                : fields.steps("StopPx", StopPx.FIELD, instrument.tick()))
                .displayQuantity(
                        fields.has(DisplayQty.FIELD)
                                ? fields.steps("DisplayQty", DisplayQty.FIELD, lot)
                                : fields.steps("MaxFloor", MaxFloor.FIELD, lot))
                .minimumQuantity(fields.steps("MinQty", MinQty.FIELD, lot))
                .expireTime(fields.expireTime())
                .postOnly(fields.isPostOnly() ? Flag.YES : Flag.NO)
                .selfTradePrevention(SelfTradePrevention.CANCEL_RESTING);
        OrderOptions options = extensions
                .options(instrument)
                .connectionId(client.connectionId())
                .build();
        if (options.equals(OrderOptions.NONE) && !extensions.isDryRun()) {
            return written(CommandWriter.PLACE);
        }
        options.write(writer.options().dryRun(extensions.isDryRun() ? Flag.YES : Flag.NO));
        return written(CommandWriter.PLACE_WITH_OPTIONS);
    }

    /** @param known null until the exchange has accepted the order */
    byte[] replace(OrderFields fields, OrderIdentity order, ListedInstrument instrument, @Nullable SessionOrder known) {
        long id = requests.nextCorrelationId();
        ReplaceOrderEncoder replace = order.isExit()
                ? writer.replace(id, order.account(), order.exitId())
                : writer.replace(id, order.account(), order.firstClientId());
        replace.price(fields.steps("Price", Price.FIELD, instrument.tick()))
                .quantity(fields.steps("OrderQty", OrderQty.FIELD, instrument.lot()));
        if (known != null) {
            fields.requireUnchanged("OrdType", OrdType.FIELD, fields.type() == known.type);
            fields.requireUnchanged(
                    "TimeInForce", OrderCodes.TIME_IN_FORCE, fields.timeInForce(known.type) == known.timeInForce);
        }
        // Clients repeat the stop price of an order that was triggered, which the exchange would reject.
        if (known == null
                || !client.model().order(known.id).map(Order::isTriggered).orElse(false)) {
            replace.stopPrice(fields.steps("StopPx", StopPx.FIELD, instrument.tick()));
        }
        return written(CommandWriter.REPLACE);
    }

    byte[] cancel(OrderIdentity order) {
        long id = requests.nextCorrelationId();
        return written(
                order.isExit()
                        ? writer.cancelOrder(id, order.account(), order.exitId())
                        : writer.cancelOrder(id, order.account(), order.firstClientId()));
    }

    /** @param instrument 0 for all */
    byte[] cancelAll(int account, int instrument) {
        long id = requests.nextCorrelationId();
        return written(
                instrument == 0
                        ? writer.cancelAllOfAccount(id, account)
                        : writer.cancelAllOfAccount(id, account, instrument));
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
