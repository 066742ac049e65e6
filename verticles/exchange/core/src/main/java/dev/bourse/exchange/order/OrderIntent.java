package dev.bourse.exchange.order;

import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;

/**
 * The order in a place command, as a reusable object. Prices are in ticks and quantities in lots. An optional field
 * without a value is 0. If the command contains the value 0, the field is {@link #NOT_ALLOWED}, which every check
 * rejects.
 */
public final class OrderIntent {
    private static final int MAX_SIDE = 1;
    private static final int MAX_TYPE = OrderType.STOP_LIMIT.code();
    private static final int MAX_TIME_IN_FORCE = TimeInForce.GFA.code();
    private static final int MAX_SELF_TRADE = SelfTradePrevention.CANCEL_BOTH.code();
    private static final int MAX_FLAG = 1;

    /** Replaces the value 0 of an optional field, because 0 is not the same as no value. */
    private static final long NOT_ALLOWED = -1;

    public int accountId;
    public int instrumentId;
    public long price;
    public long quantity;
    public long stopPrice;
    public long displayQuantity;
    public long minimumQuantity;
    public long expireTime;
    public long funds;

    /** The tick divisor that the command names, or 0. */
    public int tickDivisor;

    public boolean buy;
    public boolean postOnly;
    public OrderType type = OrderType.LIMIT;
    public TimeInForce timeInForce = TimeInForce.GTC;
    public SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;
    /** Whether {@link #options} apply. If not, they are all 0. */
    public boolean hasOptions;

    public final MutableOptions options = new MutableOptions();

    /** Whether the command is {@link SpotFlags#lenient lenient}. */
    public boolean lenient;

    /** Whether the order must not borrow. */
    public boolean cashOnly;

    /** Whether the core places the order for one of many fills, which must not each cost the minimum fee. */
    public boolean waivesMinimum;

    /** Whether the order will wait for an auction, or for the end of the running one. Its admission sets this. */
    public boolean inAuction;

    /**
     * Whether the order is an exit that starts suspended, because other orders need its position. Set by its admission.
     */
    public boolean suspended;

    /** Reads a command. Returns false if an enumeration has an unknown code. */
    public boolean read(PlaceOrderDecoder command) {
        accountId = command.accountId();
        instrumentId = command.instrumentId();
        price = optional(command.price());
        quantity = command.quantity();
        stopPrice = optional(command.stopPrice());
        displayQuantity = optional(command.displayQuantity());
        minimumQuantity = optional(command.minimumQuantity());
        expireTime = optional(command.expireTime());
        funds = optional(command.funds());
        short side = command.sideRaw();
        short typeCode = command.orderTypeRaw();
        short timeInForceCode = command.timeInForceRaw();
        short selfTradeCode = command.selfTradePreventionRaw();
        short postOnlyCode = command.postOnlyRaw();
        if (side > MAX_SIDE
                || typeCode > MAX_TYPE
                || timeInForceCode > MAX_TIME_IN_FORCE
                || selfTradeCode > MAX_SELF_TRADE
                || postOnlyCode > MAX_FLAG) {
            return false;
        }
        suspended = false;
        buy = side == 0;
        postOnly = postOnlyCode == 1;
        readKinds(typeCode, timeInForceCode, selfTradeCode);
        return true;
    }

    /**
     * Writes only references that change. They are mostly the same as in the previous order, and every written
     * reference causes work for the garbage collector.
     */
    private void readKinds(int typeCode, int timeInForceCode, int selfTradeCode) {
        if (type.code() != typeCode) {
            type = OrderType.of(typeCode);
        }
        if (timeInForce.code() != timeInForceCode) {
            timeInForce = TimeInForce.of(timeInForceCode);
        }
        if (selfTradePrevention.code() != selfTradeCode) {
            selfTradePrevention = SelfTradePrevention.of(selfTradeCode);
        }
    }

    private static long optional(long value) {
        return value == PlaceOrderDecoder.priceNullValue() ? 0 : value == 0 ? NOT_ALLOWED : value;
    }

    public boolean isMarket() {
        return type == OrderType.MARKET;
    }

    /** Returns whether this is a market order that does not trade at once. */
    public boolean isMarketInAuction() {
        return inAuction && isMarket();
    }

    public boolean isBudget() {
        return timeInForce == TimeInForce.FOK_BUDGET;
    }

    public boolean isStop() {
        return type == OrderType.STOP || type == OrderType.STOP_LIMIT;
    }

    /** Returns whether the order has a limit price. A stop buy needs a maximum price, unless it is an exit. */
    public boolean hasPrice() {
        return switch (type) {
            case LIMIT -> !isBudget();
            case MARKET -> false;
            case STOP -> buy && (price != 0 || !isExit());
            case STOP_LIMIT -> true;
        };
    }

    /** Returns the highest limit that the order can get, from which the held amount of a buy is calculated. */
    public long highestPrice() {
        return hasOptions ? Math.max(price, options.ocoLimitPrice()) : price;
    }

    /** Returns whether the order may sell shares that its account does not have. */
    public boolean sellsShort() {
        return hasOptions && options.sellsShort();
    }

    /** Returns whether the order stays outside the book until a trade reaches its activation price. */
    public boolean awaitsActivation() {
        return hasOptions && options.activationPrice() != 0;
    }

    /** Returns whether the order is reduce-only, or the exit of a bracket. */
    public boolean isExit() {
        return hasOptions && options.isExit();
    }

    /** Returns whether the core placed the order to close what a bracket order has opened. */
    public boolean isOfBracket() {
        return hasOptions && options.parentId() != 0;
    }
}
