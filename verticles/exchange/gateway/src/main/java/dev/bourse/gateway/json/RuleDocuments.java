package dev.bourse.gateway.json;

import static dev.bourse.platform.api.ApiDocument.unlessZero;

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
import dev.bourse.platform.api.Api;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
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
    public static Api.Rules rules(ListedInstrument instrument) {
        Rules rules = instrument.rules();
        Api.Rules json = new Api.Rules()
                .symbol(instrument.symbol())
                .limits(limits(
                        instrument,
                        rules.maxOrderQuantity(),
                        rules.maxOrderValue(),
                        rules.maxPosition(),
                        rules.maxDayVolume()))
                .bounds(bounds(instrument, instrument.bounds()))
                .durations(durations(instrument.durations()))
                .margin(MarginDocuments.terms(instrument.marginTerms(), instrument))
                .fees(fees(instrument));
        return instrument.hasDecimalPrices()
                ? json.priceBand(band(instrument, rules.bandBps(), rules.collarBps(), rules.referencePrice()))
                        .ticks(ticks(instrument.tickSizes()))
                : json;
    }

    public static Api.AccountLimitsSet limits(Limits limits) {
        return limits(
                limits.maxOpenOrders(),
                limits.maxOrdersPerSecond(),
                limits.maxOrderLots(),
                limits.maxOrderUnits(),
                limits.maxPositionLots(),
                limits.maxDayLots());
    }

    /** The limits of an account, as the exchange has set them. */
    public static Api.AccountLimitsChanged accountLimits(CommittedAnswer answer) {
        AccountLimitsSetDecoder set = answer.lastOf(AccountLimitsSetDecoder::new);
        return new Api.AccountLimitsChanged()
                .before(limits(
                        set.oldMaxOpenOrders(),
                        set.oldMaxOrdersPerSecond(),
                        set.oldMaxOrderQuantity(),
                        set.oldMaxOrderValue(),
                        set.oldMaxPosition(),
                        set.oldMaxDayVolume()))
                .after(limits(
                        set.maxOpenOrders(),
                        set.maxOrdersPerSecond(),
                        set.maxOrderQuantity(),
                        set.maxOrderValue(),
                        set.maxPosition(),
                        set.maxDayVolume()));
    }

    /** The limits in an instrument, as the exchange has set them. */
    public static Api.LimitsChanged limits(CommittedAnswer answer, ListedInstrument instrument) {
        InstrumentLimitsSetDecoder set = answer.lastOf(InstrumentLimitsSetDecoder::new);
        return new Api.LimitsChanged()
                .symbol(instrument.symbol())
                .before(limits(
                        instrument,
                        set.oldMaxOrderQuantity(),
                        set.oldMaxOrderValue(),
                        set.oldMaxPosition(),
                        set.oldMaxDayVolume()))
                .after(limits(
                        instrument,
                        set.maxOrderQuantity(),
                        set.maxOrderValue(),
                        set.maxPosition(),
                        set.maxDayVolume()));
    }

    /** The bounds that the exchange has set. */
    public static Api.BoundsChanged bounds(CommittedAnswer answer, ListedInstrument instrument) {
        BoundsSetDecoder set = answer.lastOf(BoundsSetDecoder::new);
        return new Api.BoundsChanged()
                .symbol(instrument.symbol())
                .before(bounds(instrument, Bounds.before(set)))
                .after(bounds(instrument, Bounds.after(set)));
    }

    private static Api.BoundsSet bounds(ListedInstrument instrument, Bounds bounds) {
        return new Api.BoundsSet()
                .minOrderValue(limit(bounds.minOrderValue(), instrument.quote()::text))
                .maxIcebergParts(bounds.maxIcebergParts())
                .maxTrailingStops(bounds.maxTrailingStops())
                .maxTrades(bounds.maxTrades())
                .maxRoundOrders(bounds.maxRoundOrders())
                .maxOpenOrders(limit(bounds.maxOpenOrders(), Long::toString))
                .maxStopOrders(limit(bounds.maxStopOrders(), Long::toString))
                .maxOcoOrders(limit(bounds.maxOcoOrders(), Long::toString))
                .maxIcebergOrders(limit(bounds.maxIcebergOrders(), Long::toString))
                .exemptMarketOrders(bounds.exemptMarketOrders() != 0)
                .queueOrders(bounds.queueOrders() != 0);
    }

    /** The tick sizes that the exchange has set. */
    public static Api.TicksChanged ticks(CommittedAnswer answer, ListedInstrument instrument) {
        TicksSetDecoder set = answer.lastOf(TicksSetDecoder::new);
        Step before = instrument.tick(set.tickDivisor() / set.factor());
        Step after = instrument.tick(set.tickDivisor());
        return new Api.TicksChanged()
                .symbol(instrument.symbol())
                .cancelledOrders(set.orders())
                .before(ticks(before, TickTable.read(set::oldStarts, set::oldSteps)))
                .after(ticks(after, TickTable.read(set::starts, set::steps)));
    }

    private static Api.TicksSet ticks(Step tick, TickTable grid) {
        return ticks(new TickSizes(tick.size(), grid));
    }

    static Api.TicksSet ticks(TickSizes sizes) {
        return new Api.TicksSet(new JsonObject(sizes.fields()));
    }

    /** The fees that the exchange has set. */
    public static Api.FeesChanged fees(CommittedAnswer answer, ListedInstrument instrument) {
        FeesSetDecoder set = answer.lastOf(FeesSetDecoder::new);
        return new Api.FeesChanged()
                .symbol(instrument.symbol())
                .before(fees(FeeSchedule.before(set)).feeAsset(set.oldFeeAsset()))
                .after(fees(FeeSchedule.after(set)).feeAsset(set.feeAsset()));
    }

    /** The fee schedule of an account or a firm, as the exchange has set it. */
    public static Api.FeeScheduleChanged feeSchedule(CommittedAnswer answer, ReadModel model) {
        FeeScheduleSetDecoder set = answer.lastOf(FeeScheduleSetDecoder::new);
        Function<FeeSchedule, Api.FeeSchedule> own = fees -> feeSchedule(fees, "own", model);
        return new Api.FeeScheduleChanged()
                .account(set.accountId())
                .before(FeeSchedule.before(set).map(own).orElseGet(Api.FeeSchedule::new))
                .after(FeeSchedule.after(set).map(own).orElseGet(Api.FeeSchedule::new));
    }

    /** The schedule that applies to an account or a firm. Empty if it pays the fees of the instruments. */
    public static Optional<Api.FeeSchedule> feeSchedule(Account account, ReadModel model) {
        return model.feeSchedule(account.id())
                .map(fees -> feeSchedule(fees, "own", model))
                .or(() -> model.feeSchedule(account.firm()).map(fees -> feeSchedule(fees, "firm", model)));
    }

    private static Api.FeeSchedule feeSchedule(FeeSchedule fees, String source, ReadModel model) {
        Api.FeeSchedule json = new Api.FeeSchedule()
                .makerFeeBps(bps(fees.makerPpm()))
                .takerFeeBps(bps(fees.takerPpm()))
                .source(source);
        model.asset(fees.minimumAssetId()).ifPresent(asset -> {
            json.minimumAsset(asset.symbol());
            if (fees.minimum() != 0) {
                json.minimumFee(asset.text(fees.minimum()));
            }
            if (fees.perShare() != 0) {
                BigDecimal perShare = stepOfFeePerShare(asset).times(fees.perShare());
                json.feePerShare(perShare.stripTrailingZeros().toPlainString());
            }
        });
        return json;
    }

    /** A fee per share is counted in millionths of its asset's smallest unit. */
    public static Step stepOfFeePerShare(Asset asset) {
        return new Step(asset.step().size().divide(BigDecimal.valueOf(FeeSchedule.FULL_PPM)));
    }

    /** The durations that the exchange has set. */
    public static Api.DurationsChanged durations(CommittedAnswer answer, ListedInstrument instrument) {
        DurationsSetDecoder set = answer.lastOf(DurationsSetDecoder::new);
        return new Api.DurationsChanged()
                .symbol(instrument.symbol())
                .before(durations(AuctionDurations.before(set)))
                .after(durations(AuctionDurations.after(set)));
    }

    private static Api.DurationsSet durations(AuctionDurations durations) {
        return new Api.DurationsSet()
                .auctionSeconds(durations.auctionSeconds())
                .extensionSeconds(durations.extensionSeconds())
                .reopeningSeconds(durations.reopeningSeconds())
                .randomEndSeconds(durations.randomEndSeconds())
                .calmSeconds(durations.calmSeconds());
    }

    /** The circuit breaker with its rules, the members of its index and its state. */
    public static Api.CircuitBreaker circuitBreaker(ReadModel model) {
        BreakerStatus breaker = model.circuitBreaker();
        List<Api.IndexMember> members = new ArrayList<>();
        breaker.weights()
                .forEach((id, weight) -> members.add(new Api.IndexMember()
                        .symbol(model.instrument(id).orElseThrow().symbol())
                        .weight(weight)));
        IndexState index = breaker.index();
        return new Api.CircuitBreaker()
                .rules(breakerRules(breaker.rules()))
                .members(members)
                .changeBps(index.changeBps())
                .level(index.level())
                .halting(index.halting())
                .resumeTime(unlessZero(index.resumeTime()));
    }

    /** The rules of the circuit breaker that the exchange has set. */
    public static Api.BreakerRulesChanged breakerRules(CommittedAnswer answer) {
        CircuitBreakerSetDecoder set = answer.lastOf(CircuitBreakerSetDecoder::new);
        return new Api.BreakerRulesChanged()
                .before(breakerRules(BreakerRules.before(set)))
                .after(breakerRules(BreakerRules.after(set)));
    }

    private static Api.BreakerRulesSet breakerRules(BreakerRules rules) {
        return new Api.BreakerRulesSet()
                .level1Bps(rules.level1Bps())
                .level2Bps(rules.level2Bps())
                .level3Bps(rules.level3Bps())
                .haltSeconds(rules.haltSeconds())
                .cutoffSeconds(rules.cutoffSeconds());
    }

    /** The weight in the index that the exchange has set. */
    public static Api.IndexWeightChanged indexWeight(CommittedAnswer answer, ListedInstrument instrument) {
        IndexMemberSetDecoder set = answer.lastOf(IndexMemberSetDecoder::new);
        return new Api.IndexWeightChanged()
                .symbol(instrument.symbol())
                .before(new Api.IndexWeightSet().weight(set.oldWeight()))
                .after(new Api.IndexWeightSet().weight(set.weight()));
    }

    /** The matching policy that the exchange has set. */
    public static Api.MatchingPolicyChanged matchingPolicy(CommittedAnswer answer, ListedInstrument instrument) {
        MatchingPolicySetDecoder set = answer.lastOf(MatchingPolicySetDecoder::new);
        return new Api.MatchingPolicyChanged()
                .symbol(instrument.symbol())
                .before(new Api.MatchingPolicySet().matchingPolicy(set.oldPolicy()))
                .after(new Api.MatchingPolicySet().matchingPolicy(set.policy()));
    }

    /** The amount above which a transfer needs approval. */
    public static Api.ApprovalLimitChanged approvalLimit(CommittedAnswer answer, Asset asset) {
        ApprovalLimitSetDecoder set = answer.lastOf(ApprovalLimitSetDecoder::new);
        return new Api.ApprovalLimitChanged()
                .asset(asset.symbol())
                .before(new Api.ApprovalLimitSet().amount(asset.text(set.oldAmount())))
                .after(new Api.ApprovalLimitSet().amount(asset.text(set.amount())));
    }

    /** The price bands that the exchange has set. */
    public static Api.PriceBandChanged bands(CommittedAnswer answer, ListedInstrument instrument) {
        PriceBandsSetDecoder set = answer.lastOf(PriceBandsSetDecoder::new);
        return new Api.PriceBandChanged()
                .symbol(instrument.symbol())
                .before(band(instrument, set.oldBandBps(), set.oldCollarBps(), set.oldReferencePrice()))
                .after(band(instrument, set.bandBps(), set.collarBps(), set.referencePrice()));
    }

    /** Whether the exchange is halted now. */
    public static Api.MarketChanged halt(CommittedAnswer answer) {
        MarketHaltSetDecoder set = answer.lastOf(MarketHaltSetDecoder::new);
        return new Api.MarketChanged()
                .instruments(set.instruments())
                .before(new Api.Halt().halted(set.wasHalted() == Flag.YES))
                .after(new Api.Halt().halted(set.halted() == Flag.YES));
    }

    /** The freeze of withdrawals that the exchange has set. */
    public static Api.FreezeChanged freeze(CommittedAnswer answer) {
        WithdrawalFreezeSetDecoder set = answer.lastOf(WithdrawalFreezeSetDecoder::new);
        return new Api.FreezeChanged()
                .before(new Api.FreezeSet().frozen(set.wasFrozen() == Flag.YES))
                .after(new Api.FreezeSet().frozen(set.frozen() == Flag.YES));
    }

    /** The sizes of the exchange's tables. */
    public static Api.CapacitiesSet capacities(CommittedAnswer answer) {
        CapacitiesSetDecoder set = answer.lastOf(CapacitiesSetDecoder::new);
        return capacities(CapacityLimits.of(set));
    }

    /** The same from the model. */
    public static Api.CapacitiesSet capacities(CapacityLimits set) {
        return new Api.CapacitiesSet()
                .orders(set.orders())
                .ordersPerSide(set.ordersPerSide())
                .ordersPerAccount(set.ordersPerAccount())
                .accounts(set.accounts())
                .holdings(set.holdings())
                .idsPerSecond(set.idsPerSecond())
                .idSeconds(set.idSeconds());
    }

    /** The instrument that the exchange has delisted. */
    public static Api.Delisted delisted(CommittedAnswer answer, ListedInstrument instrument) {
        InstrumentDelistedDecoder ended = answer.lastOf(InstrumentDelistedDecoder::new);
        return new Api.Delisted()
                .symbol(instrument.symbol())
                .cancelledOrders(ended.orders())
                .before(new Api.DelistedFlag().delisted(false))
                .after(new Api.DelistedFlag().delisted(true));
    }

    private static Api.AccountLimitsSet limits(
            long openOrders, long ordersPerSecond, long orderLots, long orderUnits, long positionLots, long dayLots) {
        return new Api.AccountLimitsSet()
                .maxOpenOrders(limit(openOrders, Long::toString))
                .maxOrdersPerSecond(limit(ordersPerSecond, Long::toString))
                .maxOrderLots(limit(orderLots, Long::toString))
                .maxOrderUnits(limit(orderUnits, Long::toString))
                .maxPositionLots(limit(positionLots, Long::toString))
                .maxDayLots(limit(dayLots, Long::toString));
    }

    private static Api.LimitsSet limits(
            ListedInstrument instrument, long orderQuantity, long orderValue, long position, long dayVolume) {
        return new Api.LimitsSet()
                .maxOrderQuantity(limit(orderQuantity, instrument.lot()::text))
                .maxOrderValue(limit(orderValue, instrument.quote()::text))
                .maxPosition(limit(position, instrument.lot()::text))
                .maxDayVolume(limit(dayVolume, instrument.lot()::text));
    }

    static Api.FeesSet fees(ListedInstrument instrument) {
        return fees(instrument.fees()).feeAsset(instrument.feeAsset());
    }

    private static Api.FeesSet fees(FeeSchedule fees) {
        return new Api.FeesSet().makerFeeBps(bps(fees.makerPpm())).takerFeeBps(bps(fees.takerPpm()));
    }

    /** A whole number of basis points has no decimal point. */
    private static Number bps(int ppm) {
        if (ppm % FeeSchedule.PPM_PER_BPS == 0) {
            return ppm / FeeSchedule.PPM_PER_BPS;
        }
        return BigDecimal.valueOf(ppm, 2).stripTrailingZeros();
    }

    private static Api.PriceBandSet band(ListedInstrument instrument, int bandBps, int collarBps, long reference) {
        return new Api.PriceBandSet()
                .bandBps(unlessZero(bandBps))
                .collarBps(unlessZero(collarBps))
                .referencePrice(limit(reference, instrument.tick()::text));
    }

    private static @Nullable String limit(long value, LongFunction<String> text) {
        return value == 0 ? null : text.apply(Math.max(0, value));
    }
}
