package dev.bourse.gateway.order;

import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;

/**
 * An order to place. Prices are in ticks, quantities in lots, funds in quote units. The exchange checks whether the
 * fields fit together. Optional fields that are absent are 0, which clients cannot send.
 *
 * @param clientOrderId empty if the client sent none
 */
public record NewOrder(
        ListedInstrument instrument,
        String clientOrderId,
        Order.Instructions instructions,
        Order.Amounts amounts,
        Order.OnArrival onArrival,
        OrderOptions options) {
    /** The type of a one-cancels-other order in the API. For the exchange, it is a limit order with options. */
    public static final String OCO = "oco";

    private static final List<Side> SIDES = List.of(Side.BUY, Side.SELL);
    private static final List<OrderType> TYPES =
            List.of(OrderType.LIMIT, OrderType.MARKET, OrderType.STOP, OrderType.STOP_LIMIT);
    private static final List<TimeInForce> TIMES = List.of(
            TimeInForce.GTC,
            TimeInForce.DAY,
            TimeInForce.GTD,
            TimeInForce.IOC,
            TimeInForce.FOK,
            TimeInForce.FOK_BUDGET);
    /** An account never trades with itself, so {@code NONE} is missing. Only tools of the exchange use it. */
    private static final List<SelfTradePrevention> PREVENTIONS = List.of(
            SelfTradePrevention.CANCEL_RESTING, SelfTradePrevention.CANCEL_INCOMING, SelfTradePrevention.CANCEL_BOTH);

    /** Reads an order. {@code connectionId} is the connection whose end cancels it, or 0. */
    public static NewOrder of(Fields fields, ReadModel model, long connectionId) {
        ListedInstrument instrument = instrument(fields.text("symbol", 16), model);
        boolean oco = OCO.equals(fields.value("orderType"));
        OrderType type = oco ? OrderType.LIMIT : fields.choice("orderType", TYPES);
        if (!fields.has("amount")) {
            fields.require("quantity");
        }
        if (oco) {
            fields.require("stopPrice");
        }
        boolean immediate = type == OrderType.MARKET || type == OrderType.STOP;
        return new NewOrder(
                instrument,
                fields.has("clientOrderId") ? fields.clientId("clientOrderId") : "",
                new Order.Instructions(
                        fields.choice("side", SIDES),
                        type,
                        fields.choice("timeInForce", TIMES, immediate ? TimeInForce.IOC : TimeInForce.GTC),
                        fields.flag("postOnly")),
                new Order.Amounts(
                        fields.steps("price", instrument.tick()),
                        fields.steps("quantity", instrument.lot()),
                        oco ? 0 : fields.steps("stopPrice", instrument.tick()),
                        fields.steps("displayQuantity", instrument.lot())),
                new Order.OnArrival(
                        true,
                        fields.steps("minimumQuantity", instrument.lot()),
                        fields.whole("expireTime", 1, Long.MAX_VALUE, 0),
                        fields.steps("funds", instrument.quote().step()),
                        fields.choice("selfTradePrevention", PREVENTIONS, SelfTradePrevention.CANCEL_RESTING)),
                options(fields, instrument, oco, connectionId));
    }

    private static OrderOptions options(Fields fields, ListedInstrument instrument, boolean oco, long connectionId) {
        Step tick = instrument.tick();
        return OrderOptions.builder()
                .amount(fields.steps("amount", instrument.quote().step()))
                .ocoStopPrice(oco ? fields.steps("stopPrice", tick) : 0)
                .ocoLimitPrice(fields.steps("stopLimitPrice", tick))
                .trailingDistance(fields.steps("trailingDistance", tick))
                .trailingBps(fields.whole("trailingBps", 1, Long.MAX_VALUE, 0))
                .takeProfitPrice(fields.steps("takeProfitPrice", tick))
                .stopLossPrice(fields.steps("stopLossPrice", tick))
                .stopLossLimitPrice(fields.steps("stopLossLimitPrice", tick))
                .connectionId(connectionId)
                .build();
    }

    public boolean isBuy() {
        return instructions.side() == Side.BUY;
    }

    /** The instrument with the given symbol. Fails if there is none, or if its prices are not decimal numbers. */
    public static ListedInstrument instrument(String symbol, ReadModel model) {
        ListedInstrument instrument = model.listed(symbol);
        if (!instrument.hasDecimalPrices()) {
            throw Problem.of(ErrorCode.NO_DECIMAL_PRICES, "The prices of " + symbol + " are not decimal numbers")
                    .field("symbol");
        }
        return instrument;
    }

    /** Writes the fields of a place command. */
    void write(PlaceOrderEncoder command) {
        command.clientOrderId(clientOrderId)
                .price(Commands.optional(amounts.price()))
                .quantity(amounts.quantity())
                .stopPrice(Commands.optional(amounts.stopPrice()))
                .displayQuantity(Commands.optional(amounts.displayQuantity()))
                .minimumQuantity(Commands.optional(onArrival.minimumQuantity()))
                .expireTime(Commands.optional(onArrival.expireTime()))
                .funds(Commands.optional(onArrival.funds()))
                .side(instructions.side())
                .orderType(instructions.type())
                .timeInForce(instructions.timeInForce())
                .selfTradePrevention(onArrival.selfTradePrevention())
                .postOnly(instructions.postOnly() ? Flag.YES : Flag.NO);
    }

    /** Returns true if all fields are those with which an existing order was placed, on any connection. */
    public boolean matches(Order existing) {
        Order.Amounts placed = existing.placed();
        // The exchange calculates the quantity for an amount, and a missing stop price of a trailing stop.
        boolean trails = options.trailingDistance() != 0 || options.trailingBps() != 0;
        Order.Amounts sent = new Order.Amounts(
                placed.price(),
                options.amount() == 0 ? placed.quantity() : 0,
                trails && amounts.stopPrice() == 0 ? 0 : placed.stopPrice(),
                placed.displayQuantity());
        return existing.instrument().id() == instrument.id()
                && existing.instructions().equals(instructions)
                && sent.equals(amounts)
                && existing.options().withConnection(options.connectionId()).equals(options)
                && existing.onArrival().equals(onArrival);
    }
}
