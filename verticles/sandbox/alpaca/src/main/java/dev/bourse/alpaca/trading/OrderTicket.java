package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.gateway.model.ListedInstrument;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * A new order as a request has it. Its fields fit together, whatever the market and the account are like.
 *
 * @param terms the quantity is 0 if it has a notional amount
 * @param orderClass as in {@link OrderGroup}
 * @param takeProfit the limit of that leg, or 0. A one-cancels-other order has it as its own limit
 * @param stopLoss the prices of that leg, which are 0 without one
 */
record OrderTicket(
        ListedInstrument stock,
        boolean buy,
        AlpacaTerms terms,
        BigDecimal notional,
        String timeInForce,
        boolean extendedHours,
        String clientId,
        String orderClass,
        BigDecimal takeProfit,
        AlpacaTerms stopLoss,
        Optional<String> intent) {
    private static final int MAX_CLIENT_ID = 128;
    private static final BigDecimal FINE_LOT = new BigDecimal("0.000001");
    private static final BigDecimal ZERO = BigDecimal.ZERO;
    private static final AlpacaTerms NO_LEG = AlpacaTerms.of(ZERO, ZERO, ZERO);

    /** A market order for the day. */
    static OrderTicket market(ListedInstrument stock, boolean buy, BigDecimal quantity) {
        return new OrderTicket(
                stock,
                buy,
                AlpacaTerms.of(quantity, ZERO, ZERO),
                ZERO,
                "day",
                false,
                "",
                "",
                ZERO,
                NO_LEG,
                Optional.empty());
    }

    static OrderTicket read(AlpacaFields body, StockAssets assets) {
        if (body.has("legs")) {
            throw AlpacaError.unprocessable("options trading is not available").lacking("options and crypto");
        }
        String symbol = body.required("symbol");
        ListedInstrument stock = assets.find(symbol, AlpacaError.unprocessable("asset \"" + symbol + "\" not found"));
        String type = body.choice("type", "market", "limit", "stop", "stop_limit", "trailing_stop")
                .orElseThrow(() -> body.missing("type"));
        String orderClass = body.choice("order_class", "simple", "bracket", "oco", "oto")
                .filter(name -> !name.equals("simple"))
                .orElse("");
        boolean isOco = orderClass.equals("oco");
        BigDecimal takeProfit = price(body.object("take_profit"), "take_profit.", "limit_price");
        AlpacaFields stop = body.object("stop_loss");
        BigDecimal limit = price(body, "", "limit_price");
        if (isOco && limit.signum() != 0 && limit.compareTo(takeProfit) != 0 && takeProfit.signum() != 0) {
            throw AlpacaError.invalid(
                    "limit_price of an oco order must be take_profit.limit_price, but is " + limit.toPlainString());
        }
        OrderTicket ticket = new OrderTicket(
                stock,
                body.choice("side", "buy", "sell")
                        .orElseThrow(() -> body.missing("side"))
                        .equals("buy"),
                new AlpacaTerms(
                        quantity(body, stock),
                        isOco ? takeProfit : limit,
                        price(body, "", "stop_price"),
                        price(body, "", "trail_price"),
                        positive(body, "trail_percent")),
                positive(body, "notional"),
                body.choice("time_in_force", "day", "gtc", "opg", "cls", "ioc", "fok")
                        .orElseThrow(() -> body.missing("time_in_force")),
                body.flag("extended_hours"),
                clientId(body),
                orderClass,
                takeProfit,
                AlpacaTerms.of(ZERO, price(stop, "stop_loss.", "limit_price"), price(stop, "stop_loss.", "stop_price")),
                body.choice("position_intent", "buy_to_open", "buy_to_close", "sell_to_open", "sell_to_close"));
        ticket.checkLegs(type);
        ticket.checkType(type);
        ticket.checkSize();
        return ticket;
    }

    /** The client order id of a request, or the empty text. */
    static String clientId(AlpacaFields fields) {
        String id = fields.text("client_order_id").orElse("");
        require(id.length() <= MAX_CLIENT_ID, "client_order_id must be no more than " + MAX_CLIENT_ID + " characters");
        return id;
    }

    /** A number above 0, or 0 if it is absent. */
    static BigDecimal positive(AlpacaFields fields, String name) {
        Optional<BigDecimal> number = fields.decimal(name);
        require(number.map(BigDecimal::signum).orElse(1) > 0, name + " must be > 0");
        return number.orElse(ZERO);
    }

    /**
     * The field {@code qty}, or 0 if absent. Alpaca allows nine decimals, so those beyond a fine lot are rounded down.
     */
    static BigDecimal quantity(AlpacaFields fields, ListedInstrument stock) {
        BigDecimal sent = positive(fields, "qty");
        BigDecimal lot = stock.lot().size();
        if (sent.signum() == 0 || lot.compareTo(FINE_LOT) > 0) {
            return sent;
        }
        rule(sent.compareTo(lot) >= 0, "qty must be >= " + lot.toPlainString() + ", but is " + sent.toPlainString());
        return inLots(stock, sent);
    }

    /** A price by rule 612 of Regulation NMS, or 0 if it is absent. */
    static BigDecimal price(AlpacaFields fields, String prefix, String name) {
        BigDecimal price = positive(fields, name);
        rule(
                price.scale() <= (price.compareTo(BigDecimal.ONE) < 0 ? 4 : 2),
                "invalid " + prefix + name + " " + price.toPlainString()
                        + ". sub-penny increment does not fulfill minimum pricing criteria");
        return price;
    }

    boolean isFractional() {
        return notional.signum() != 0 || terms.quantity().scale() > 0;
    }

    /** Whether it can rest in the book or wait for its stop price. */
    boolean lasts() {
        return timeInForce.equals("day") || timeInForce.equals("gtc");
    }

    /** The quantity, which for a notional amount is an estimate. */
    BigDecimal quantity() {
        return notional.signum() == 0 ? terms.quantity() : inLots(stock, AccountFigures.ratio(notional, likelyPrice()));
    }

    BigDecimal likelyPrice() {
        return terms.likelyPrice(stock);
    }

    /** The terms of the order and of each of its legs. */
    Map<AlpacaIds.Kind, AlpacaTerms> members() {
        Map<AlpacaIds.Kind, AlpacaTerms> members = new EnumMap<>(AlpacaIds.Kind.class);
        members.put(AlpacaIds.Kind.ORDER, terms.withQuantity(quantity()));
        if (takeProfit.signum() != 0 && !orderClass.equals("oco")) {
            members.put(AlpacaIds.Kind.TAKE_PROFIT, AlpacaTerms.of(quantity(), takeProfit, ZERO));
        }
        if (stopLoss.stop().signum() != 0) {
            members.put(AlpacaIds.Kind.STOP_LOSS, stopLoss.withQuantity(quantity()));
        }
        return members;
    }

    /** Rounds a quantity down to whole lots. */
    static BigDecimal inLots(ListedInstrument stock, BigDecimal quantity) {
        return quantity.subtract(quantity.remainder(stock.lot().size()));
    }

    private void checkType(String type) {
        boolean hasLimit = terms.limit().signum() != 0;
        boolean hasStop = terms.stop().signum() != 0;
        switch (type) {
            case "market" -> require(!hasLimit && !hasStop, "market orders require no stop or limit price");
            case "limit" -> {
                require(hasLimit, "limit orders require a limit price");
                require(!hasStop, "limit orders require no stop price");
            }
            case "stop" -> {
                require(hasStop, "stop orders require a stop price");
                require(!hasLimit, "stop orders require no limit price");
            }
            case "stop_limit" -> require(hasLimit && hasStop, "stop limit orders require both stop and limit price");
            default -> {
                require(terms.trails(), "trailing stop orders must specify one of trail_price or trail_percent");
                require(
                        terms.trailPrice().signum() == 0 || terms.trailPercent().signum() == 0,
                        "trailing stop orders cannot specify both trail_price and trail_percent");
                require(!hasLimit && !hasStop, "trailing stop orders require no stop or limit price");
            }
        }
        require(type.equals(terms.type()), type + " orders must not have trail_price or trail_percent");
        rule(lasts() || !(hasStop || terms.trails()), type + " orders must be DAY or GTC orders");
        rule(!extendedHours || !hasStop, type + " orders are not eligible for extended hours trading");
        rule(
                !extendedHours || (lasts() && type.equals("limit")),
                "extended hours order must be DAY or GTC limit orders");
    }

    private void checkSize() {
        require(terms.quantity().signum() != 0 || notional.signum() != 0, "qty or notional is required");
        require(terms.quantity().signum() == 0 || notional.signum() == 0, "only one of qty or notional is accepted");
        rule(notional.scale() <= 2, "notional value must be limited to 2 decimal places");
        rule(notional.signum() == 0 || notional.compareTo(BigDecimal.ONE) >= 0, "notional amount must be >= 1.00");
        if (isFractional()) {
            if (!StockAssets.isFractionable(stock)) {
                throw AlpacaError.forbidden("asset \"" + stock.symbol() + "\" is not fractionable");
            }
            rule(timeInForce.equals("day"), "fractional orders must be DAY orders");
            rule(orderClass.isEmpty(), "fractional orders must be simple orders");
            rule(!terms.trails(), "fractional orders must be market, limit, stop, or stop_limit orders");
        }
    }

    private void checkLegs(String type) {
        boolean hasProfit = takeProfit.signum() != 0;
        boolean hasStop = stopLoss.stop().signum() != 0;
        require(hasStop || stopLoss.limit().signum() == 0, "stop_loss.limit_price requires stop_loss.stop_price");
        if (orderClass.isEmpty()) {
            require(!hasProfit && !hasStop, "take_profit and stop_loss require the order_class bracket, oco or oto");
            return;
        }
        String orders = orderClass + " orders ";
        if (orderClass.equals("oto")) {
            require(hasProfit || hasStop, orders + "require stop_loss.stop_price or take_profit.limit_price");
            require(hasProfit != hasStop, orders + "must not have both take_profit and stop_loss");
        } else {
            require(hasProfit, orders + "require take_profit.limit_price");
            require(hasStop, orders + "require stop_loss.stop_price");
            boolean sells = buy != orderClass.equals("oco");
            rule(
                    takeProfit.compareTo(stopLoss.stop()) == (sells ? 1 : -1),
                    "take_profit.limit_price must be " + (sells ? ">" : "<") + " stop_loss.stop_price");
        }
        require(type.equals("limit") || !orderClass.equals("oco"), orders + "must be limit orders");
        rule(!type.equals("trailing_stop"), orders + "must not be trailing stop orders");
        rule(lasts(), orders + "must be DAY or GTC orders");
        if (extendedHours) {
            throw AlpacaError.forbidden(orders + "do not support extended hours trading");
        }
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw AlpacaError.invalid(message);
        }
    }

    static void rule(boolean holds, String message) {
        if (!holds) {
            throw AlpacaError.unprocessable(message);
        }
    }
}
