package dev.bourse.gateway.json;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.book.TickSizes;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.AccountLimitsSetDecoder;
import dev.bourse.exchange.protocol.ApprovalLimitSetDecoder;
import dev.bourse.exchange.protocol.BoundsSetDecoder;
import dev.bourse.exchange.protocol.CapacitiesSetDecoder;
import dev.bourse.exchange.protocol.CircuitBreakerSetDecoder;
import dev.bourse.exchange.protocol.DurationsSetDecoder;
import dev.bourse.exchange.protocol.FeeScheduleSetDecoder;
import dev.bourse.exchange.protocol.FeesSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.IndexMemberSetDecoder;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetDecoder;
import dev.bourse.exchange.protocol.MarketHaltSetDecoder;
import dev.bourse.exchange.protocol.MatchingPolicySetDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.WithdrawalFreezeSetDecoder;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.BreakerStatus;
import dev.bourse.gateway.model.CapacityLimits;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Rules;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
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
                .put("durations", durations(instrument.durations()))
                .put("fees", fees(instrument.fees()));
        return instrument.hasDecimalPrices()
                ? json.put("priceBand", band(instrument, rules.bandBps(), rules.collarBps(), rules.referencePrice()))
                        .put("ticks", new JsonObject(instrument.tickSizes().fields()))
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
        AccountLimitsSetDecoder set = answer.lastOf(AccountLimitsSetDecoder::new);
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
        InstrumentLimitsSetDecoder set = answer.lastOf(InstrumentLimitsSetDecoder::new);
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
        BoundsSetDecoder set = answer.lastOf(BoundsSetDecoder::new);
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

    /** The tick sizes that the exchange has set. */
    public static JsonObject ticks(CommittedAnswer answer, ListedInstrument instrument) {
        TicksSetDecoder set = answer.lastOf(TicksSetDecoder::new);
        Step before = instrument.tick(set.tickDivisor() / set.factor());
        Step after = instrument.tick(set.tickDivisor());
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("cancelledOrders", set.orders())
                .put("before", ticks(before, TickTable.read(set::oldStarts, set::oldSteps)))
                .put("after", ticks(after, TickTable.read(set::starts, set::steps)));
    }

    private static JsonObject ticks(Step tick, TickTable grid) {
        return new JsonObject(new TickSizes(tick.size(), grid).fields());
    }

    /** The fees that the exchange has set. */
    public static JsonObject fees(CommittedAnswer answer, ListedInstrument instrument) {
        FeesSetDecoder set = answer.lastOf(FeesSetDecoder::new);
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", fees(FeeSchedule.before(set)))
                .put("after", fees(FeeSchedule.after(set)));
    }

    /** The fee schedule of an account or a firm, as the exchange has set it. */
    public static JsonObject feeSchedule(CommittedAnswer answer, ReadModel model) {
        FeeScheduleSetDecoder set = answer.lastOf(FeeScheduleSetDecoder::new);
        Function<FeeSchedule, JsonObject> own = fees -> feeSchedule(fees, "own", model);
        return new JsonObject()
                .put("account", set.accountId())
                .put("before", FeeSchedule.before(set).map(own).orElseGet(JsonObject::new))
                .put("after", FeeSchedule.after(set).map(own).orElseGet(JsonObject::new));
    }

    /** The schedule that applies to an account or a firm. Empty if it pays the fees of the instruments. */
    public static Optional<JsonObject> feeSchedule(Account account, ReadModel model) {
        return model.feeSchedule(account.id())
                .map(fees -> feeSchedule(fees, "own", model))
                .or(() -> model.feeSchedule(account.firm()).map(fees -> feeSchedule(fees, "firm", model)));
    }

    private static JsonObject feeSchedule(FeeSchedule fees, String source, ReadModel model) {
        JsonObject json = fees(fees).put("source", source);
        model.asset(fees.minimumAssetId())
                .ifPresent(asset ->
                        json.put("minimumFee", asset.text(fees.minimum())).put("minimumAsset", asset.symbol()));
        return json;
    }

    /** The durations that the exchange has set. */
    public static JsonObject durations(CommittedAnswer answer, ListedInstrument instrument) {
        DurationsSetDecoder set = answer.lastOf(DurationsSetDecoder::new);
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", durations(AuctionDurations.before(set)))
                .put("after", durations(AuctionDurations.after(set)));
    }

    private static JsonObject durations(AuctionDurations durations) {
        return new JsonObject()
                .put("auctionSeconds", durations.auctionSeconds())
                .put("extensionSeconds", durations.extensionSeconds())
                .put("reopeningSeconds", durations.reopeningSeconds())
                .put("randomEndSeconds", durations.randomEndSeconds())
                .put("calmSeconds", durations.calmSeconds());
    }

    /** The circuit breaker with its rules, the members of its index and its state. */
    public static JsonObject circuitBreaker(ReadModel model) {
        BreakerStatus breaker = model.circuitBreaker();
        JsonArray members = new JsonArray();
        breaker.weights()
                .forEach((id, weight) -> members.add(JsonObject.of(
                        "symbol", model.instrument(id).orElseThrow().symbol(), "weight", weight)));
        IndexState index = breaker.index();
        JsonObject json = new JsonObject()
                .put("rules", breakerRules(breaker.rules()))
                .put("members", members)
                .put("changeBps", index.changeBps())
                .put("level", index.level())
                .put("halting", index.halting());
        return index.resumeTime() == 0 ? json : json.put("resumeTime", index.resumeTime());
    }

    /** The rules of the circuit breaker that the exchange has set. */
    public static JsonObject breakerRules(CommittedAnswer answer) {
        CircuitBreakerSetDecoder set = answer.lastOf(CircuitBreakerSetDecoder::new);
        return new JsonObject()
                .put("before", breakerRules(BreakerRules.before(set)))
                .put("after", breakerRules(BreakerRules.after(set)));
    }

    private static JsonObject breakerRules(BreakerRules rules) {
        return new JsonObject()
                .put("level1Bps", rules.level1Bps())
                .put("level2Bps", rules.level2Bps())
                .put("level3Bps", rules.level3Bps())
                .put("haltSeconds", rules.haltSeconds())
                .put("cutoffSeconds", rules.cutoffSeconds());
    }

    /** The weight in the index that the exchange has set. */
    public static JsonObject indexWeight(CommittedAnswer answer, ListedInstrument instrument) {
        IndexMemberSetDecoder set = answer.lastOf(IndexMemberSetDecoder::new);
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", JsonObject.of("weight", set.oldWeight()))
                .put("after", JsonObject.of("weight", set.weight()));
    }

    /** The matching policy that the exchange has set. */
    public static JsonObject matchingPolicy(CommittedAnswer answer, ListedInstrument instrument) {
        MatchingPolicySetDecoder set = answer.lastOf(MatchingPolicySetDecoder::new);
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", JsonObject.of("matchingPolicy", Fields.word(set.oldPolicy())))
                .put("after", JsonObject.of("matchingPolicy", Fields.word(set.policy())));
    }

    /** The amount above which a transfer needs approval. */
    public static JsonObject approvalLimit(CommittedAnswer answer, Asset asset) {
        ApprovalLimitSetDecoder set = answer.lastOf(ApprovalLimitSetDecoder::new);
        return new JsonObject()
                .put("asset", asset.symbol())
                .put("before", new JsonObject().put("amount", asset.text(set.oldAmount())))
                .put("after", new JsonObject().put("amount", asset.text(set.amount())));
    }

    /** The price bands that the exchange has set. */
    public static JsonObject bands(CommittedAnswer answer, ListedInstrument instrument) {
        PriceBandsSetDecoder set = answer.lastOf(PriceBandsSetDecoder::new);
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("before", band(instrument, set.oldBandBps(), set.oldCollarBps(), set.oldReferencePrice()))
                .put("after", band(instrument, set.bandBps(), set.collarBps(), set.referencePrice()));
    }

    /** Whether the exchange is halted now. */
    public static JsonObject halt(CommittedAnswer answer) {
        MarketHaltSetDecoder set = answer.lastOf(MarketHaltSetDecoder::new);
        return new JsonObject()
                .put("instruments", set.instruments())
                .put("before", new JsonObject().put("halted", set.wasHalted() == Flag.YES))
                .put("after", new JsonObject().put("halted", set.halted() == Flag.YES));
    }

    /** The freeze of withdrawals that the exchange has set. */
    public static JsonObject freeze(CommittedAnswer answer) {
        WithdrawalFreezeSetDecoder set = answer.lastOf(WithdrawalFreezeSetDecoder::new);
        return new JsonObject()
                .put("before", new JsonObject().put("frozen", set.wasFrozen() == Flag.YES))
                .put("after", new JsonObject().put("frozen", set.frozen() == Flag.YES));
    }

    /** The sizes of the exchange's tables. */
    public static JsonObject capacities(CommittedAnswer answer) {
        CapacitiesSetDecoder set = answer.lastOf(CapacitiesSetDecoder::new);
        return capacities(CapacityLimits.of(set));
    }

    /** The same from the model. */
    public static JsonObject capacities(CapacityLimits set) {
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
        InstrumentDelistedDecoder ended = answer.lastOf(InstrumentDelistedDecoder::new);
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

    static JsonObject fees(FeeSchedule fees) {
        return new JsonObject().put("makerFeeBps", bps(fees.makerPpm())).put("takerFeeBps", bps(fees.takerPpm()));
    }

    /** A whole number of basis points has no decimal point. */
    private static Number bps(int ppm) {
        if (ppm % FeeSchedule.PPM_PER_BPS == 0) {
            return ppm / FeeSchedule.PPM_PER_BPS;
        }
        return BigDecimal.valueOf(ppm, 2).stripTrailingZeros();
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
}
