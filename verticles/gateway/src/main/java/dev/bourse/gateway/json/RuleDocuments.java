package dev.bourse.gateway.json;

import dev.bourse.exchange.protocol.AccountLimitsSetDecoder;
import dev.bourse.exchange.protocol.ApprovalLimitSetDecoder;
import dev.bourse.exchange.protocol.BoundsSetDecoder;
import dev.bourse.exchange.protocol.CapacitiesSetDecoder;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetDecoder;
import dev.bourse.exchange.protocol.MarketHaltSetDecoder;
import dev.bourse.exchange.protocol.MatchingPolicySetDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetDecoder;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Rules;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import io.vertx.core.json.JsonObject;
import java.util.function.LongFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The JSON documents of limits, fees and price bands, and of their changes. {@code null} means no limit, and 0 allows
 * nothing.
 */
public final class RuleDocuments {
    private RuleDocuments() {}

    /** The trading rules of an instrument. */
    public static JsonObject rules(ListedInstrument instrument) {
        Rules rules = instrument.rules();
        JsonObject json = new JsonObject()
                .put("symbol", instrument.symbol())
                .put(
                        "limits",
                        limits(
                                instrument,
                                rules.maxOrderQuantity(),
                                rules.maxOrderValue(),
                                rules.maxPosition(),
                                rules.maxDayVolume()))
                .put("bounds", bounds(instrument, instrument.bounds()))
                .put("fees", fees(instrument.makerFeeBps(), instrument.takerFeeBps()));
        return instrument.hasDecimalPrices()
                ? json.put("priceBand", band(instrument, rules.bandBps(), rules.collarBps(), rules.referencePrice()))
                : json;
    }

    public static JsonObject limits(Limits limits) {
        return limits(
                limits.maxOpenOrders(),
                limits.maxOrdersPerSecond(),
                limits.maxOrderLots(),
                limits.maxOrderUnits(),
                limits.maxPositionLots(),
                limits.maxDayLots());
    }

    /** The limits of an account, as the exchange has set them. */
    public static JsonObject accountLimits(CommittedAnswer answer) {
        AccountLimitsSetDecoder set = new AccountLimitsSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(AccountLimitsSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put(
                        "before",
                        limits(
                                set.oldMaxOpenOrders(),
                                set.oldMaxOrdersPerSecond(),
                                set.oldMaxOrderQuantity(),
                                set.oldMaxOrderValue(),
                                set.oldMaxPosition(),
                                set.oldMaxDayVolume()))
                .put(
                        "after",
                        limits(
                                set.maxOpenOrders(),
                                set.maxOrdersPerSecond(),
                                set.maxOrderQuantity(),
                                set.maxOrderValue(),
                                set.maxPosition(),
                                set.maxDayVolume()));
    }

    /** The limits in an instrument, as the exchange has set them. */
    public static JsonObject limits(CommittedAnswer answer, ListedInstrument instrument) {
        InstrumentLimitsSetDecoder set = new InstrumentLimitsSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(InstrumentLimitsSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put(
                        "before",
                        limits(
                                instrument,
                                set.oldMaxOrderQuantity(),
                                set.oldMaxOrderValue(),
                                set.oldMaxPosition(),
                                set.oldMaxDayVolume()))
                .put(
                        "after",
                        limits(
                                instrument,
                                set.maxOrderQuantity(),
                                set.maxOrderValue(),
                                set.maxPosition(),
                                set.maxDayVolume()));
    }

    /** The bounds that the exchange has set. */
    public static JsonObject bounds(CommittedAnswer answer, ListedInstrument instrument) {
        BoundsSetDecoder set = new BoundsSetDecoder();
        set.wrapAndApplyHeader(buffer(answer), answer.lastOf(BoundsSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", bounds(instrument, Bounds.before(set)))
                .put("after", bounds(instrument, Bounds.after(set)));
    }

    private static JsonObject bounds(ListedInstrument instrument, Bounds bounds) {
        return new JsonObject()
                .put("minOrderValue", limit(bounds.minOrderValue(), instrument.quote()::text))
                .put("maxIcebergParts", bounds.maxIcebergParts())
                .put("maxTrailingStops", bounds.maxTrailingStops())
                .put("maxTrades", bounds.maxTrades())
                .put("maxRoundOrders", bounds.maxRoundOrders());
    }

    /** The fees that the exchange has set. */
    public static JsonObject fees(CommittedAnswer answer, ListedInstrument instrument) {
        FeesSetDecoder set = new FeesSetDecoder();
        set.wrapAndApplyHeader(buffer(answer), answer.lastOf(FeesSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", fees(set.oldMakerFeeBps(), set.oldTakerFeeBps()))
                .put("after", fees(set.makerFeeBps(), set.takerFeeBps()));
    }

    /** The matching policy that the exchange has set. */
    public static JsonObject matchingPolicy(CommittedAnswer answer, ListedInstrument instrument) {
        MatchingPolicySetDecoder set = new MatchingPolicySetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(MatchingPolicySetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", JsonObject.of("matchingPolicy", Fields.word(set.oldPolicy())))
                .put("after", JsonObject.of("matchingPolicy", Fields.word(set.policy())));
    }

    /** The amount above which a transfer needs approval. */
    public static JsonObject approvalLimit(CommittedAnswer answer, Asset asset) {
        ApprovalLimitSetDecoder set = new ApprovalLimitSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(ApprovalLimitSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("asset", asset.symbol())
                .put("before", new JsonObject().put("amount", asset.text(set.oldAmount())))
                .put("after", new JsonObject().put("amount", asset.text(set.amount())));
    }

    /** The price bands that the exchange has set. */
    public static JsonObject bands(CommittedAnswer answer, ListedInstrument instrument) {
        PriceBandsSetDecoder set = new PriceBandsSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(PriceBandsSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", band(instrument, set.oldBandBps(), set.oldCollarBps(), set.oldReferencePrice()))
                .put("after", band(instrument, set.bandBps(), set.collarBps(), set.referencePrice()));
    }

    /** Whether the exchange is halted now. */
    public static JsonObject halt(CommittedAnswer answer) {
        MarketHaltSetDecoder set = new MarketHaltSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(MarketHaltSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("instruments", set.instruments())
                .put("before", new JsonObject().put("halted", set.wasHalted() == Flag.YES))
                .put("after", new JsonObject().put("halted", set.halted() == Flag.YES));
    }

    /** The freeze of withdrawals that the exchange has set. */
    public static JsonObject freeze(CommittedAnswer answer) {
        WithdrawalFreezeSetDecoder set = new WithdrawalFreezeSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(WithdrawalFreezeSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("before", new JsonObject().put("frozen", set.wasFrozen() == Flag.YES))
                .put("after", new JsonObject().put("frozen", set.frozen() == Flag.YES));
    }

    /** The sizes of the exchange's tables. */
    public static JsonObject capacities(CommittedAnswer answer) {
        CapacitiesSetDecoder set = new CapacitiesSetDecoder();
        set.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(CapacitiesSetDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("orders", set.orders())
                .put("ordersPerSide", set.ordersPerSide())
                .put("ordersPerAccount", set.ordersPerAccount())
                .put("accounts", set.accounts())
                .put("holdings", set.holdings())
                .put("idsPerSecond", set.idsPerSecond())
                .put("idSeconds", set.idSeconds());
    }

    /** The instrument that the exchange has delisted. */
    public static JsonObject delisted(CommittedAnswer answer, ListedInstrument instrument) {
        InstrumentDelistedDecoder ended = new InstrumentDelistedDecoder();
        ended.wrapAndApplyHeader(
                buffer(answer), answer.lastOf(InstrumentDelistedDecoder.TEMPLATE_ID), new MessageHeaderDecoder());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("cancelledOrders", ended.orders())
                .put("before", new JsonObject().put("delisted", false))
                .put("after", new JsonObject().put("delisted", true));
    }

    private static JsonObject limits(
            long openOrders, long ordersPerSecond, long orderLots, long orderUnits, long positionLots, long dayLots) {
        return new JsonObject()
                .put("maxOpenOrders", limit(openOrders, Long::toString))
                .put("maxOrdersPerSecond", limit(ordersPerSecond, Long::toString))
                .put("maxOrderLots", limit(orderLots, Long::toString))
                .put("maxOrderUnits", limit(orderUnits, Long::toString))
                .put("maxPositionLots", limit(positionLots, Long::toString))
                .put("maxDayLots", limit(dayLots, Long::toString));
    }

    private static JsonObject limits(
            ListedInstrument instrument, long orderQuantity, long orderValue, long position, long dayVolume) {
        return new JsonObject()
                .put("maxOrderQuantity", limit(orderQuantity, instrument.lot()::text))
                .put("maxOrderValue", limit(orderValue, instrument.quote()::text))
                .put("maxPosition", limit(position, instrument.lot()::text))
                .put("maxDayVolume", limit(dayVolume, instrument.lot()::text));
    }

    private static JsonObject fees(int makerBps, int takerBps) {
        return new JsonObject().put("makerFeeBps", makerBps).put("takerFeeBps", takerBps);
    }

    private static JsonObject band(ListedInstrument instrument, int bandBps, int collarBps, long reference) {
        return new JsonObject()
                .put("bandBps", bandBps == 0 ? null : (Integer) bandBps)
                .put("collarBps", collarBps == 0 ? null : (Integer) collarBps)
                .put("referencePrice", limit(reference, instrument.tick()::text));
    }

    private static @Nullable String limit(long value, LongFunction<String> text) {
        return value == 0 ? null : text.apply(Math.max(0, value));
    }

    private static UnsafeBuffer buffer(CommittedAnswer answer) {
        return new UnsafeBuffer(answer.messages());
    }
}
