package dev.bourse.alpaca.trading;

import static dev.bourse.alpaca.protocol.AlpacaValues.text;
import static dev.bourse.alpaca.protocol.AlpacaValues.time;

import dev.bourse.alpaca.protocol.AlpacaIds;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An order as Alpaca has it. A replace ends it, and another one with a new id takes its place in its group. */
final class AlpacaOrder {
    final OrderGroup group;
    final AlpacaIds key;
    final String id;
    final boolean buy;
    /** Whether it reduces a position. */
    final boolean closes;

    long createdMicros;
    /** Its place among all orders of the account. */
    long serial;

    String clientId;
    String timeInForce = "gtc";
    boolean extendedHours;
    BigDecimal notional = BigDecimal.ZERO;
    /** 0 if it does not expire. */
    long expiresMicros;

    /** Whether it was taken as it was at some time, because its earlier events were no longer stored. */
    boolean adopted;

    AlpacaTerms terms;
    Status status = Status.NEW;
    BigDecimal filled = BigDecimal.ZERO;
    BigDecimal value = BigDecimal.ZERO;
    long updatedMicros;
    /** The output that has ended it, or 0. */
    long endSequence;

    @Nullable
    String replaces;

    @Nullable
    String replacedBy;

    /** Whether the exchange has yet to receive it. The exchange's order then takes its place and its id. */
    boolean inTransit;

    /** Whether a cancel is on its way to the exchange. The order still trades, and holds its shares. */
    boolean cancelPending;

    /** The order in transit that is to replace it. */
    @Nullable
    AlpacaOrder replacement;

    /** Why the exchange rejected it, or empty. */
    String rejection = "";

    /** The first five are those of an open order. */
    enum Status {
        PENDING_NEW,
        /** It waits for the market to open. */
        ACCEPTED,
        /** It is a leg that waits for its entry or its stop price. */
        HELD,
        NEW,
        PARTIALLY_FILLED,
        FILLED,
        CANCELED,
        EXPIRED,
        REJECTED,
        REPLACED;

        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    AlpacaOrder(OrderGroup group, AlpacaIds key, boolean buy, boolean closes, AlpacaTerms terms, long micros) {
        this.group = group;
        this.key = key;
        this.buy = buy;
        this.closes = closes;
        this.terms = terms;
        id = key.toString();
        clientId = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).toString();
        createdMicros = micros;
        updatedMicros = micros;
    }

    /** The order that replaces this one. It takes over what has been filled. */
    AlpacaOrder successor(AlpacaTerms changed, long version, long micros) {
        AlpacaOrder next =
                new AlpacaOrder(group, new AlpacaIds(key.kind(), key.number(), version), buy, closes, changed, micros);
        next.timeInForce = timeInForce;
        next.extendedHours = extendedHours;
        next.notional = notional;
        next.expiresMicros = expiresMicros;
        next.status = status;
        next.filled = filled;
        next.value = value;
        next.replaces = id;
        return next;
    }

    boolean isMain() {
        return key.kind() == AlpacaIds.Kind.ORDER;
    }

    boolean isOpen() {
        return status.compareTo(Status.FILLED) < 0;
    }

    /** Whether it is open and not held. Such an order holds its shares, and a list of open orders has it. */
    boolean isWorking() {
        return isOpen() && status != Status.HELD;
    }

    /** The status that clients see. As in FIX, a pending change takes precedence. */
    String shownStatus() {
        if (isOpen() && cancelPending) {
            return "pending_cancel";
        }
        return isOpen() && replacement != null ? "pending_replace" : status.wireName();
    }

    /** Whether it waits to replace an order that is still working. */
    boolean isPendingReplacement() {
        return inTransit && replaces != null;
    }

    /** The estimated buying power in dollars that it would hold with these terms. */
    BigDecimal cost(AlpacaTerms with) {
        return closes ? BigDecimal.ZERO : with.quantity().subtract(filled).multiply(with.likelyPrice(group.stock));
    }

    BigDecimal remaining() {
        return terms.quantity().subtract(filled);
    }

    String side() {
        return buy ? "buy" : "sell";
    }

    /** Its document, with those of its legs if it has any. */
    JsonObject nested() {
        List<AlpacaOrder> legs = isMain() && status != Status.REPLACED ? group.legs() : List.of();
        return legs.isEmpty()
                ? document()
                : document()
                        .put("legs", legs.stream().map(AlpacaOrder::document).toList());
    }

    JsonObject document() {
        return (rejection.isEmpty() ? new JsonObject() : JsonObject.of("detail", rejection))
                .put("id", id)
                .put("client_order_id", clientId)
                .put("created_at", time(createdMicros))
                .put("updated_at", time(updatedMicros))
                .put("submitted_at", time(createdMicros))
                .put("filled_at", timeOf(Status.FILLED))
                .put("expired_at", timeOf(Status.EXPIRED))
                .put("canceled_at", timeOf(Status.CANCELED))
                .put("failed_at", timeOf(Status.REJECTED))
                .put("replaced_at", timeOf(Status.REPLACED))
                .put("replaced_by", replacedBy)
                .put("replaces", replaces)
                .put("asset_id", StockAssets.id(group.stock))
                .put("symbol", group.stock.symbol())
                .put("asset_class", StockAssets.CLASS)
                .put("notional", optional(notional))
                .put("qty", notional.signum() == 0 ? text(terms.quantity()) : null)
                .put("filled_qty", text(filled))
                .put("filled_avg_price", optional(AccountFigures.ratio(value, filled)))
                .put("order_class", group.orderClass)
                .put("order_type", terms.type())
                .put("type", terms.type())
                .put("side", side())
                .put("position_intent", intent(buy, closes))
                .put("time_in_force", timeInForce)
                .put("limit_price", optional(terms.limit()))
                .put("stop_price", optional(terms.stop()))
                .put("status", shownStatus())
                .put("extended_hours", extendedHours)
                .putNull("legs")
                .put("trail_percent", optional(terms.trailPercent()))
                .put("trail_price", optional(terms.trailPrice()))
                .put("hwm", terms.trails() ? text(highWaterMark()) : null)
                .put("expires_at", expiresMicros == 0 ? null : time(expiresMicros));
    }

    static String intent(boolean buy, boolean closes) {
        return (buy ? "buy" : "sell") + (closes ? "_to_close" : "_to_open");
    }

    /** The core reports only the stop price, so this can be off by the tick to which that was rounded. */
    private BigDecimal highWaterMark() {
        BigDecimal sign = BigDecimal.valueOf(buy ? 1 : -1);
        BigDecimal share = BigDecimal.ONE.add(sign.multiply(terms.trailPercent().movePointLeft(2)));
        int decimals =
                group.stock.tickSizes().at(terms.stop()).stripTrailingZeros().scale();
        return terms.stop().subtract(sign.multiply(terms.trailPrice())).divide(share, decimals, RoundingMode.HALF_UP);
    }

    private @Nullable String timeOf(Status end) {
        return status == end ? time(updatedMicros) : null;
    }

    private static @Nullable String optional(BigDecimal number) {
        return number.signum() == 0 ? null : text(number);
    }
}
