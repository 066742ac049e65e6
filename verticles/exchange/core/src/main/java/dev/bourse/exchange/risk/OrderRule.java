package dev.bourse.exchange.risk;

/**
 * The rules for the fields of an order, each with the sentence for an order that breaks it. One reason for a rejection
 * can stand for several of them, so the output {@code Rejected} also has the code of the rule, the field, its value and
 * a bound. Codes are stored in journals, so they never change.
 *
 * <p>A sentence shows the bound in the unit of the field ({@code {bound}}), as money ({@code {amount}}), as an order
 * type ({@code {type}}) or as a time in force ({@code {time}}).
 */
public enum OrderRule {
    NOT_POSITIVE(1, "The {field} {value} must be above 0"),
    TOO_LARGE(2, "The {field} {value} must be at most {bound}"),
    ABOVE_QUANTITY(3, "The {field} {value} must be at most the quantity, {bound}"),
    NEEDED_BY_TYPE(4, "A {type} order requires a {field}"),
    NO_QUANTITY(5, "The quantity must be above 0"),

    // Prices
    STOP_BUY_WITHOUT_LIMIT(6, "A buy stop requires a maximum price unless it is reduce-only"),
    MARKET_WITH_LIMIT(7, "A market order cannot have a limit price"),
    STOP_SELL_WITH_LIMIT(8, "A sell stop cannot have a limit price"),
    BUDGET_WITH_LIMIT(9, "A budget order cannot have a limit price"),
    STOP_PRICE_OF_TYPE(10, "A {type} order cannot have a stop price"),
    NOT_BELOW_LIMIT(11, "The {field} {value} must be below the limit, {bound}"),
    NOT_ABOVE_LIMIT(12, "The {field} {value} must be above the limit, {bound}"),
    NOT_BELOW_STOP_PRICE(13, "The {field} {value} must be below the stop price, {bound}"),
    NOT_ABOVE_STOP_PRICE(14, "The {field} {value} must be above the stop price, {bound}"),
    NOT_BELOW_LAST_PRICE(15, "The {field} {value} must be below the last price, {bound}"),
    NOT_ABOVE_LAST_PRICE(16, "The {field} {value} must be above the last price, {bound}"),

    // Attributes that the type or the time in force rules out
    TIME_OF_MARKET(17, "The time in force of a market order must be ioc, fok, opg, cls or gfa, but is {value}"),
    TIME_OF_STOP(18, "The time in force of a {type} order must be gtc, day, gtd or ioc, but is {value}"),
    ICEBERG_OF_TYPE(19, "A {type} order cannot be an iceberg"),
    ICEBERG_OF_TIME(20, "An order with time in force {time} cannot be an iceberg"),
    MINIMUM_OF_TYPE(21, "A {type} order cannot have a minimum quantity"),
    MINIMUM_OF_TIME(22, "An order with time in force {time} cannot have a minimum quantity"),
    POST_ONLY_OF_TYPE(23, "A {type} order cannot be post-only"),
    POST_ONLY_OF_TIME(24, "An order with time in force {time} cannot be post-only"),
    POST_ONLY_WITH_MINIMUM(25, "An order with a minimum quantity cannot be post-only"),
    EXPIRY_OF_TIME(26, "An order with time in force {time} cannot have an expire time"),
    EXPIRY_OF_STOP(27, "An IOC stop order cannot have an expire time"),
    NO_EXPIRY(28, "A gtd order requires an expire time"),
    EXPIRY_PASSED(29, "The expire time {value} has passed"),

    // Funds and amounts
    BUDGET_WITHOUT_FUNDS(30, "A budget order requires funds above 0"),
    FUNDS_OF_TYPE(31, "A {type} order cannot have funds"),
    FUNDS_OF_MARKET_SELL(32, "A market sell cannot have funds"),
    AMOUNT_WITH_QUANTITY(33, "An order cannot have both an amount and a quantity"),
    AMOUNT_OF_BUDGET(34, "A budget order requires a quantity"),
    AMOUNT_OF_FILL_OR_KILL(35, "A fill-or-kill market order requires a quantity"),
    AMOUNT_WITH_MINIMUM(36, "A market order for an amount cannot have a minimum quantity"),
    AMOUNT_BELOW_LOT_IN_BOOK(37, "The amount {value} is less than one lot at the prices in the book"),
    AMOUNT_BELOW_LOT_AT_PRICE(38, "The amount {value} is less than one lot at the order's price"),

    // One-cancels-other orders and trailing stops
    OCO_OF_TYPE(39, "A {type} order cannot be one-cancels-other"),
    TIME_OF_OCO(40, "The time in force of a one-cancels-other order must be gtc, day or gtd, but is {value}"),
    ICEBERG_OF_OCO(41, "A one-cancels-other order cannot be an iceberg"),
    STOP_LIMIT_WITHOUT_OCO(42, "Only a one-cancels-other order can have a stop limit"),
    OCO_BUY_WITHOUT_STOP_LIMIT(43, "A one-cancels-other buy requires a stop limit price unless it is reduce-only"),
    STOP_LIMIT_TOO_FAR(44, "The stop limit {value} is too far from the stop price, {bound}"),
    TRAIL_OF_TYPE(45, "A {type} order cannot be a trailing stop"),
    TWO_TRAILS(46, "A stop cannot trail both by a distance and by basis points"),
    TRAIL_TOO_WIDE(47, "The trail is so wide that the stop price would not be above 0"),
    TRAIL_WITHOUT_START(48, "A trailing stop requires a stop price until the instrument has a last price"),

    // Brackets
    BRACKET_OF_OCO(49, "A one-cancels-other order cannot have a bracket"),
    BRACKET_OF_SELL(50, "A sell can have a bracket only if it is a short sale"),
    LOSS_LIMIT_WITHOUT_STOP_LOSS(52, "A stop-loss limit price requires a stop loss"),
    NOT_BELOW_TAKE_PROFIT(54, "The stop loss {value} must be below the take profit, {bound}"),
    NOT_ABOVE_TAKE_PROFIT(55, "The stop loss {value} must be above the take profit, {bound}"),
    LOSS_LIMIT_TOO_LOW(56, "The limit {value} is too far below the stop loss, {bound}"),
    LOSS_LIMIT_TOO_HIGH(57, "The limit {value} is too far above the stop loss, {bound}"),

    // Orders that may only reduce
    REDUCING_SHORT_SALE(60, "A reduce-only order cannot be a short sale"),
    REDUCING_BRACKET(61, "A reduce-only order cannot have a bracket"),
    REDUCING_IN_AUCTION(62, "A reduce-only order cannot be {time}"),
    REDUCING_POST_ONLY(63, "A reduce-only order cannot be post-only"),
    REDUCING_ICEBERG(64, "A reduce-only order cannot be an iceberg"),
    REDUCING_MINIMUM(65, "A reduce-only order cannot have a minimum quantity"),
    CLOSING_WITH_SIZE(90, "The {field} {value} must be omitted from an order that closes the position"),

    // Auctions
    AUCTION_MINIMUM(67, "During an auction, an order cannot have a minimum quantity"),
    AUCTION_TIME(68, "An order with time in force {value} is not accepted during an auction"),

    // The collar of an API key
    KEY_STOP_WITHOUT_LIMIT(69, "An API key with a collar requires a limit price on the stop order"),
    KEY_STOP_LEG_WITHOUT_LIMIT(70, "An API key with a collar requires a limit price on the stop leg"),
    KEY_STOP_LOSS_WITHOUT_LIMIT(71, "An API key with a collar requires a limit price on the stop loss"),
    KEY_WAITING_WITHOUT_LIMIT(72, "An API key with a collar requires a limit price on a resting order"),
    KEY_WITHOUT_MARKET_PRICE(73, "An API key with a collar requires a market price, but the instrument has none yet"),

    // Changes of open orders
    NEW_LIMIT(74, "A limit price cannot be added to an open order"),
    NEW_STOP_PRICE(75, "The order has no untriggered stop price"),
    NEW_ICEBERG(76, "An open order cannot become an iceberg"),
    NEW_EXPIRY(77, "An expire time cannot be added to an open order"),
    NEW_TRAIL(78, "An open order cannot become a trailing stop"),
    NEW_BRACKET(79, "A bracket cannot be added to an open order"),
    STOP_BEFORE_ACTIVATION(110, "The stop cannot change before a trade has reached the activation price, {bound}"),
    QUANTITY_ABOVE_AMOUNT(80, "A buy for the amount {amount} cannot be increased to {value}"),
    PRICE_ABOVE_AMOUNT(81, "At {value}, the buy would cost more than its amount, {amount}"),
    AMOUNT_NOT_CONVERTED(82, "An order for an amount cannot be changed before it has a quantity");

    private final short code;
    private final String sentence;

    OrderRule(int code, String sentence) {
        this.code = (short) code;
        this.sentence = sentence;
    }

    /** The number of the rule in the output, from 1. */
    public short code() {
        return code;
    }

    String sentence() {
        return sentence;
    }
}
