package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetFeeScheduleDecoder;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.market.arithmetic.WideDivision;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The fee schedules of accounts and firms, and what each order pays. An order keeps the fees with which it was
 * accepted. Not thread-safe.
 *
 * <p>The fee of an order is calculated for everything that it traded, each part at its own rate, and rounded once. Each
 * execution pays this total minus the fees paid before. Only the remainder of the rounding, the <em>rest</em>, must be
 * stored between executions. An order begins with a rest just below one unit, so its fee rounds up.
 *
 * <p>A buy that {@link #paysInBase pays in the base asset} owes nothing but its value in the quote asset.
 */
public final class Fees {
    private static final int FULL = FeeSchedule.FULL_PPM;
    private static final long FIRST_REST = FULL - 1;

    private final OutputNumbering numbering;
    private final Assets assets;
    private final Accounts accounts;
    private final MarginAccounts marginAccounts;
    private final OrderRecords orders;

    /** By the number of the account or firm. */
    private final Int2ObjectHashMap<FeeSchedule> schedules = new Int2ObjectHashMap<>();

    private record Saved(int accountId, FeeSchedule schedule) {}

    public Fees(CoreTables tables) {
        this.numbering = tables.numbering;
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.marginAccounts = tables.marginAccounts;
        this.orders = tables.orders;
    }

    /** Sets or removes the schedule of an account or a firm. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason set(SetFeeScheduleDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        subject.set(accountId, 0, 0);
        FeeSchedule after = new FeeSchedule(
                command.makerPpm(),
                command.takerPpm(),
                command.minimum(),
                command.perShare(),
                command.minimumAssetId());
        RejectReason reason = command.removedRaw() > Flag.YES.value()
                ? RejectReason.MALFORMED
                : check(accountId, after, command.removed());
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        FeeSchedule known =
                command.removed() == Flag.YES ? schedules.remove(accountId) : schedules.put(accountId, after);
        FeeSchedule before = known == null ? FeeSchedule.FREE : known;
        numbering.send(numbering
                .begin()
                .feeScheduleSet()
                .accountId(accountId)
                .makerPpm(after.makerPpm())
                .takerPpm(after.takerPpm())
                .minimum(after.minimum())
                .perShare(after.perShare())
                .minimumAssetId(after.minimumAssetId())
                .oldMakerPpm(before.makerPpm())
                .oldTakerPpm(before.takerPpm())
                .oldMinimum(before.minimum())
                .oldPerShare(before.perShare())
                .oldMinimumAssetId(before.minimumAssetId())
                .removed(command.removed())
                .wasAbsent(known == null ? Flag.YES : Flag.NO));
        return RejectReason.NULL_VAL;
    }

    /**
     * Returns whether a new buy pays its fee from what it receives. Allocations, loans, rebates, minimums and fees per
     * share are all reckoned in money, so an account with one of them always pays in the quote asset.
     */
    public boolean paysInBase(int account, CoreInstrument instrument) {
        return instrument.feeAsset == FeeAsset.RECEIVED
                && !accounts.isBlock(account)
                && marginAccounts.find(account) == null
                && of(account, instrument).hasOnlyRatesIn(instrument.quoteAssetId);
    }

    /** Gives a new order the fees of its account. */
    public void accepted(int order, int account, CoreInstrument instrument, boolean waivesMinimum) {
        FeeSchedule fees = of(account, instrument);
        orders.setFees(order, fees.makerPpm(), fees.takerPpm(), FIRST_REST);
        if (fees.minimumAssetId() == instrument.quoteAssetId) {
            orders.setMinimum(order, minimum(fees, instrument, waivesMinimum), 0);
            orders.setPerShare(order, fees.perShare());
        }
    }

    /** Lets a buy pay the same for its open shares after a split has multiplied them, because it holds no more. */
    void split(int order, long lotsBefore, long lots) {
        if (lots > lotsBefore && orders.isBuy(order) && orders.hasMinimum(order)) {
            orders.setPerShare(order, Money.share(orders.perShare(order), lotsBefore, lots));
        }
    }

    /**
     * Returns the maximum cost of a new buy of lots with this value, including its fee, or {@link Money#OVERFLOW}. Only
     * a buy with a limit can become a maker.
     */
    public long cost(int account, CoreInstrument instrument, long value, long lots, boolean hasLimit) {
        return cost(account, instrument, value, lots, hasLimit, /* waivesMinimum= */ false);
    }

    /** The same for an order that the core places, which may be exempt from the minimum fee. */
    public long cost(
            int account, CoreInstrument instrument, long value, long lots, boolean hasLimit, boolean waivesMinimum) {
        FeeSchedule fees = ofBuyInQuote(account, instrument);
        long ofShares = ofShares(fees.perShareIn(instrument.quoteAssetId), instrument, lots);
        long fee = fee(value, hasLimit ? fees.highestPpm() : fees.takerPpm(), FIRST_REST + ofShares);
        return ofShares == Money.MAX
                ? Money.OVERFLOW
                : Money.add(value, Math.max(fee, minimum(fees, instrument, waivesMinimum)));
    }

    /** Returns the most that further lots of a value can cost an open buy, or {@link Money#OVERFLOW}. */
    long cost(CoreInstrument instrument, int order, long value, long lots) {
        if (orders.hasFlag(order, OrderRecords.BASE_FEE)) {
            return value;
        }
        long ofShares = ofShares(orders.perShare(order), instrument, lots);
        int ppm = Math.max(orders.makerPpm(order), orders.takerPpm(order));
        long fee = fee(value, ppm, orders.feeRest(order) + ofShares);
        return ofShares == Money.MAX
                ? Money.OVERFLOW
                : Money.add(value, orders.hasMinimum(order) ? withMinimum(order, fee) : fee);
    }

    /** Returns the highest value of a new buy of up to so many lots that costs at most an amount of 0 or more. */
    public long affordable(int account, CoreInstrument instrument, long amount, long lots, boolean hasLimit) {
        FeeSchedule fees = ofBuyInQuote(account, instrument);
        long ofShares = ofShares(fees.perShareIn(instrument.quoteAssetId), instrument, lots);
        long left = Math.max(0, amount - Math.ceilDiv(ofShares, FULL));
        int withFee = FULL + (hasLimit ? fees.highestPpm() : fees.takerPpm());
        long value = left / withFee * FULL + ((left % withFee + 1) * FULL - 1 - FIRST_REST) / withFee;
        return Math.max(0, Math.min(value, amount - fees.minimumIn(instrument.quoteAssetId)));
    }

    /** Returns the fee in quote units of a new order that trades lots of a value at once. */
    public long preview(int account, CoreInstrument instrument, boolean buy, long value, long lots) {
        if (value == 0) {
            return 0;
        }
        FeeSchedule fees = buy ? ofBuyInQuote(account, instrument) : of(account, instrument);
        long rest = FIRST_REST + ofShares(fees.perShareIn(instrument.quoteAssetId), instrument, lots);
        long fee = Math.max(fee(value, fees.takerPpm(), rest), fees.minimumIn(instrument.quoteAssetId));
        return buy ? fee : Math.min(fee, value);
    }

    /** Returns the fee in quote units for liquidating lots of a value. */
    public long ofLiquidation(int account, CoreInstrument instrument, long value, long lots) {
        FeeSchedule fees = of(account, instrument);
        long rest = FIRST_REST + ofShares(fees.perShareIn(instrument.quoteAssetId), instrument, lots);
        return value == 0
                ? 0
                : Math.max(fee(value, fees.takerPpm(), rest), minimum(fees, instrument, /* waived= */ true));
    }

    /**
     * Returns the highest rebate that a taker funds with the fee of this fill and its earlier fees, as far as the
     * exchange still has those.
     */
    public long maxRebate(CoreInstrument instrument, int taker, long fee) {
        long earlier = orders.netFees(taker);
        return earlier == 0 ? fee : fee + Math.clamp(marginAccounts.lendable(instrument.quoteAssetId), 0, earlier);
    }

    /** Records what an order has paid for a fill, less the rebate that it has funded. */
    public void paid(int order, long netFee) {
        if (numbering.version.since(4)) {
            orders.setNetFees(order, orders.netFees(order) + netFee);
        }
    }

    /** Returns the fee in base units of a new buy that trades lots at once. */
    public long previewInBase(int account, CoreInstrument instrument, long lots) {
        return paysInBase(account, instrument)
                ? fee(instrument.baseUnits(lots), of(account, instrument).takerPpm(), FIRST_REST)
                : 0;
    }

    /**
     * Returns the fee of an execution in quote units, and notes it as paid.
     *
     * @param maxRebate see {@link #maxRebate}, so that the exchange never pays more than it gets
     */
    public long charge(
            CoreInstrument instrument, int order, long value, long lots, Liquidity liquidity, long maxRebate) {
        return orders.hasFlag(order, OrderRecords.BASE_FEE)
                ? 0
                : chargeOn(instrument, order, value, lots, liquidity, maxRebate);
    }

    /** Returns the fee of an execution in base units, and notes it as paid. */
    public long chargeInBase(CoreInstrument instrument, int order, long lots, Liquidity liquidity) {
        return orders.hasFlag(order, OrderRecords.BASE_FEE)
                ? chargeOn(instrument, order, instrument.baseUnits(lots), lots, liquidity, 0)
                : 0;
    }

    /** The value is in units of the asset in which the order pays, and so is the result. */
    private long chargeOn(
            CoreInstrument instrument, int order, long value, long lots, Liquidity liquidity, long maxRebate) {
        int ppm = liquidity == Liquidity.TAKER ? orders.takerPpm(order) : orders.makerPpm(order);
        ppm = liquidity == Liquidity.AUCTION ? Math.max(0, ppm) : ppm;
        long rest = orders.feeRest(order) + ofShares(orders.perShare(order), instrument, lots);
        long fee = fee(value, ppm, rest);
        if (fee < -maxRebate) {
            // Keep the rounding remainder unchanged, or a buy could need more for its next execution than it holds.
            return -maxRebate;
        }
        // The result is exact even if the products wrap.
        orders.setFeeRest(order, value * ppm + rest - fee * FULL);
        return orders.hasMinimum(order) && (ppm >= 0 || fee > 0) ? chargeMinimum(order, value, fee) : fee;
    }

    /** Visits the schedules, sorted by account. */
    public void visit(ExchangeStateVisitor visitor) {
        sorted().forEach(saved -> visitor.feeSchedule(saved.accountId(), saved.schedule()));
    }

    /** Saves or loads the schedules. The fees of open orders are in their records. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            schedules.clear();
        }
        snapshot.values(
                "fee schedules", sorted(), Saved.class, saved -> schedules.put(saved.accountId(), saved.schedule()));
    }

    private RejectReason check(int accountId, FeeSchedule schedule, Flag removed) {
        if (!schedule.isValid() || (removed == Flag.YES && !schedule.equals(FeeSchedule.FREE))) {
            return RejectReason.INVALID_FEE;
        }
        if (schedule.minimumAssetId() != 0 && !assets.exists(schedule.minimumAssetId())) {
            return RejectReason.UNKNOWN_ASSET;
        }
        return accountId == Accounts.EXCHANGE
                ? RejectReason.UNKNOWN_ACCOUNT
                : accounts.checkOpen(accounts.find(accountId));
    }

    private long minimum(FeeSchedule fees, CoreInstrument instrument, boolean waived) {
        return waived && numbering.version.since(4) ? 0 : fees.minimumIn(instrument.quoteAssetId);
    }

    private FeeSchedule ofBuyInQuote(int account, CoreInstrument instrument) {
        return paysInBase(account, instrument) ? FeeSchedule.FREE : of(account, instrument);
    }

    /** Returns the schedule that applies to a new order of an account. */
    public FeeSchedule of(int account, CoreInstrument instrument) {
        if (schedules.isEmpty()) {
            return instrument.fees;
        }
        FeeSchedule own = schedules.get(accounts.accountId(account));
        return own != null
                ? own
                : schedules.getOrDefault(accounts.accountId(accounts.holder(account)), instrument.fees);
    }

    /** Applies the minimum fee. A sell pays at most its proceeds, and owes the remainder at its next execution. */
    private long chargeMinimum(int order, long value, long byRate) {
        long due = withMinimum(order, byRate);
        long fee = orders.isBuy(order) ? due : Math.min(due, value);
        orders.setMinimum(
                order, Math.max(0, orders.unpaidMinimum(order) - fee), orders.prepaidFee(order) + fee - byRate);
        return fee;
    }

    private long withMinimum(int order, long byRate) {
        return Math.max(orders.unpaidMinimum(order), byRate - orders.prepaidFee(order));
    }

    private List<Saved> sorted() {
        List<Saved> all = new ArrayList<>();
        schedules.forEachInt((accountId, schedule) -> all.add(new Saved(accountId, schedule)));
        all.sort(Comparator.comparingInt(Saved::accountId));
        return all;
    }

    /** Returns the fee for the shares of lots in millionths of a quote unit, rounded down, up to {@link Money#MAX}. */
    private static long ofShares(long perShare, CoreInstrument instrument, long lots) {
        if (perShare == 0) {
            return 0;
        }
        long units = instrument.baseUnits(lots);
        long ofShare = Math.powExact(10L, instrument.baseDecimals());
        long fee = units < 0 || Math.multiplyHigh(units, perShare) >= ofShare
                ? Money.MAX
                : WideDivision.ofProduct(units, perShare, ofShare);
        return fee < 0 ? Money.MAX : Math.min(fee, Money.MAX);
    }

    /** Returns {@code (value * ppm + rest) / 1000000}, rounded down. */
    private static long fee(long value, int ppm, long rest) {
        if (value < Money.MAX / 2 / FULL) {
            return Math.floorDiv(value * ppm + rest, FULL);
        }
        return value / FULL * ppm + Math.floorDiv(value % FULL * ppm + rest, FULL);
    }
}
