package dev.bourse.gateway.json;

import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.FillPreviewedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewOrder;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.http.Responses;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.agrona.concurrent.UnsafeBuffer;

/** The JSON of an order's optional fields and of a dry run, in the format of {@link Documents}. */
public final class OptionDocuments {
    private OptionDocuments() {}

    static String type(Order order) {
        return order.options().isOco() ? NewOrder.OCO : Fields.word(order.type());
    }

    /** Adds the optional fields that an order had at one of its stop prices. */
    static JsonObject putOptions(JsonObject json, Order order, long stopPrice) {
        ListedInstrument instrument = order.instrument();
        OrderOptions options = order.options();
        putStop(json, order, stopPrice);
        Documents.putPrice(json, "trailingDistance", instrument, options.trailingDistance());
        Documents.putPrice(json, "takeProfitPrice", instrument, options.takeProfitPrice());
        Documents.putPrice(json, "stopLossPrice", instrument, options.stopLossPrice());
        Documents.putPrice(json, "stopLossLimitPrice", instrument, options.stopLossLimitPrice());
        if (order.displayQuantity() != 0) {
            json.put("displayQuantity", instrument.lot().text(order.displayQuantity()));
        }
        if (options.trailingBps() != 0) {
            json.put("trailingBps", options.trailingBps());
        }
        if (options.amount() != 0) {
            json.put("amount", instrument.quote().text(options.amount()));
        }
        if (options.parentId() != 0) {
            json.put("parentId", String.valueOf(options.parentId()));
        }
        return options.connectionId() == 0 ? json : json.put("cancelOnDisconnect", true);
    }

    static void putStop(JsonObject json, Order order, long stopPrice) {
        Documents.putPrice(json, "stopPrice", order.instrument(), stopPrice);
        Documents.putPrice(json, "stopLimitPrice", order.instrument(), order.stopLimitPrice(stopPrice));
    }

    /** The result of a dry run. A rejection of the order is a result, and not an error of the call. */
    public static JsonObject preview(NewOrder order, CommittedAnswer answer) {
        CommandOutcome outcome = CommandOutcome.of(answer, 0);
        return outcome.rejection()
                .map(reason -> Rejections.problem(reason, outcome.allowed(), order.instrument(), order.isBuy()))
                .map(problem -> new JsonObject().put("accepted", false).put("problem", Responses.document(problem)))
                .orElseGet(() -> accepted(order, answer));
    }

    private static JsonObject accepted(NewOrder order, CommittedAnswer answer) {
        ListedInstrument instrument = order.instrument();
        Step lot = instrument.lot();
        UnsafeBuffer buffer = new UnsafeBuffer(answer.messages());
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        JsonArray fills = new JsonArray();
        for (int at : answer.allOf(FillPreviewedDecoder.TEMPLATE_ID)) {
            FillPreviewedDecoder fill = new FillPreviewedDecoder().wrapAndApplyHeader(buffer, at, header);
            fills.add(new JsonObject()
                    .put("price", instrument.tick().text(fill.price()))
                    .put("quantity", lot.text(fill.quantity())));
        }
        OrderPreviewedDecoder result = new OrderPreviewedDecoder()
                .wrapAndApplyHeader(buffer, answer.lastOf(OrderPreviewedDecoder.TEMPLATE_ID), header);
        JsonObject json = new JsonObject()
                .put("accepted", true)
                .put("quantity", lot.text(result.quantity()))
                .put("filledQuantity", lot.text(result.filled()))
                .put("remainingQuantity", lot.text(result.remaining()))
                .put("cancelledQuantity", lot.text(result.quantity() - result.filled() - result.remaining()))
                .put("fills", fills);
        return Documents.putTrading(json, instrument, result.filled(), result.value(), result.fee())
                .put("total", instrument.quote().text(result.value() + (order.isBuy() ? result.fee() : -result.fee())))
                .put("held", (order.isBuy() ? instrument.quote() : instrument.base()).text(result.held()));
    }
}
