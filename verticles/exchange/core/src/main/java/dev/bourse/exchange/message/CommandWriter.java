package dev.bourse.exchange.message;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.AddInstrumentEncoder;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.CancelAllOfAccountEncoder;
import dev.bourse.exchange.protocol.CancelOrderEncoder;
import dev.bourse.exchange.protocol.CommandEncoders;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyEncoder;
import dev.bourse.exchange.protocol.SetFeesEncoder;
import dev.bourse.exchange.protocol.SetTicksEncoder;
import dev.bourse.exchange.protocol.SetWithdrawalFreezeEncoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import java.util.OptionalInt;
import org.agrona.MutableDirectBuffer;

/**
 * Writes the commands of the exchange as SBE messages with header to the start of a buffer. The core checks the values,
 * this class does not. Not thread-safe.
 *
 * <p>The methods for each command are generated from {@code core.xml}. A short command takes its fields as parameters
 * and returns its length. The fields of a longer one are set by name:
 *
 * <pre>{@code
 * int length = writer.openAccount(correlationId, account);
 * int other = writer.lengthOf(writer.setAccountLimits(correlationId).accountId(account).maxOpenOrders(10));
 * }</pre>
 *
 * <p>This class only adds the methods that convert a value into fields.
 */
public final class CommandWriter extends CommandEncoders {
    /** Pass this as the number of a new asset or instrument to let the core choose the number. */
    public static final int NEXT_ID = 0;

    /** Pass this as the instrument number to apply a mass cancel to all instruments. */
    public static final int ALL_INSTRUMENTS = CancelAllOfAccountEncoder.instrumentIdNullValue();

    /** Keeps the current limit or price. */
    public static final long KEEP = Long.MIN_VALUE;
    /** Keeps the current basis points or the current 32-bit limit. */
    public static final int KEEP_INT = Integer.MIN_VALUE;

    /** Length of a place command with options in bytes. */
    public static final int PLACE_WITH_OPTIONS =
            MessageHeaderEncoder.ENCODED_LENGTH + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH;
    /** Maximum length of a command in bytes. */
    public static final int LONGEST = PLACE_WITH_OPTIONS;
    /** Length of a place command in bytes. */
    public static final int PLACE = MessageHeaderEncoder.ENCODED_LENGTH + PlaceOrderEncoder.BLOCK_LENGTH;
    /** Length of a replace command in bytes. */
    public static final int REPLACE = MessageHeaderEncoder.ENCODED_LENGTH + ReplaceOrderEncoder.BLOCK_LENGTH;

    /** Length of a replace command with its further fields in bytes. */
    public static final int REPLACE_WITH_OPTIONS =
            MessageHeaderEncoder.ENCODED_LENGTH + ReplaceOrderWithKeyEncoder.BLOCK_LENGTH;

    private final PlaceOrderWithOptionsEncoder options = new PlaceOrderWithOptionsEncoder();

    /** Creates a writer to the start of a buffer. */
    public CommandWriter(MutableDirectBuffer buffer) {
        super(buffer);
    }

    /**
     * Writes a place command without a client order id and returns its encoder, so that the caller can set more fields.
     * Optional fields have no value and the others are 0, which is a GTC limit buy. The length is {@link #PLACE}.
     *
     * <p>This is for generators of load, which must not allocate, and for tests, which also write wrong commands. The
     * order of a client is a {@link NewOrder}.
     */
    public PlaceOrderEncoder place(long correlationId, int accountId, int instrumentId) {
        return placeOrder(correlationId).accountId(accountId).instrumentId(instrumentId);
    }

    /**
     * Writes a place command with a number as client order id, written in digits. The number is 0 or more. Allocates
     * nothing.
     */
    public PlaceOrderEncoder place(long correlationId, int accountId, int instrumentId, long clientOrderId) {
        PlaceOrderEncoder order = place(correlationId, accountId, instrumentId);
        buffer.putNaturalLongAscii(order.offset() + PlaceOrderEncoder.clientOrderIdEncodingOffset(), clientOrderId);
        return order;
    }

    /** Adds options, all unused, to the place command in the buffer. The length is {@link #PLACE_WITH_OPTIONS}. */
    public PlaceOrderWithOptionsEncoder options() {
        buffer.setMemory(PLACE, PLACE_WITH_OPTIONS - PLACE, (byte) 0);
        return options.wrapAndApplyHeader(buffer, 0, header);
    }

    /**
     * Writes a replace command and returns its encoder, so that the caller can set the new values. Fields that are not
     * set keep their value. The length is {@link #REPLACE}.
     */
    public ReplaceOrderEncoder replace(long correlationId, int accountId, long orderId) {
        return replaceOrder(correlationId).accountId(accountId).orderId(orderId);
    }

    /** Writes a replace command for the order with this client order id. */
    public ReplaceOrderEncoder replace(long correlationId, int accountId, String clientOrderId) {
        return replaceOrder(correlationId).accountId(accountId).clientOrderId(clientOrderId);
    }

    /** Extends the replace command in the buffer by its further fields. The length is {@link #REPLACE_WITH_OPTIONS}. */
    public ReplaceOrderWithKeyEncoder replaceOptions() {
        buffer.setMemory(REPLACE, REPLACE_WITH_OPTIONS - REPLACE, (byte) 0);
        return new ReplaceOrderWithKeyEncoder().wrapAndApplyHeader(buffer, 0, header);
    }

    /**
     * Cancels the order whose client order id is this number, written in digits. The number is 0 or more. Allocates
     * nothing.
     */
    public int cancelNumbered(long correlationId, int accountId, long clientOrderId) {
        CancelOrderEncoder cancel = cancelOrder(correlationId).accountId(accountId);
        buffer.putNaturalLongAscii(cancel.offset() + CancelOrderEncoder.clientOrderIdEncodingOffset(), clientOrderId);
        return lengthOf(cancel);
    }

    /** Adds to an account's available balance. The reference is a number, written in digits. */
    public int deposit(long correlationId, int accountId, int assetId, long amount, long reference) {
        return deposit(correlationId, accountId, assetId, amount, Long.toString(reference));
    }

    /** Requests a withdrawal. The reference is a number, written in digits. */
    public int withdraw(long correlationId, int accountId, int assetId, long amount, long reference) {
        return withdraw(correlationId, accountId, assetId, amount, Long.toString(reference));
    }

    /** Approves a transfer, or sets the result of its payment. The reason can be empty. */
    public int changeTransfer(long correlationId, TransferKey transfer, TransferState state, String reason) {
        return lengthOf(changeTransfer(correlationId)
                .reference(transfer.reference())
                .accountId(transfer.accountId())
                .transferId(transfer.id())
                .reason(reason)
                .state(state));
    }

    /** Corrects a transfer that was paid, with a further transfer of the same asset. */
    public int correctTransfer(
            long correlationId, TransferKey corrected, TransferType type, long amount, String reference) {
        return lengthOf(correctTransfer(correlationId)
                .reference(reference)
                .accountId(corrected.accountId())
                .correctedReference(corrected.reference())
                .correctedId(corrected.id())
                .amount(amount)
                .transferType(type));
    }

    /** Freezes or releases the withdrawals of an account or a firm. Without one, it means the whole market. */
    public int setWithdrawalFreeze(long correlationId, OptionalInt accountId, boolean frozen) {
        return lengthOf(setWithdrawalFreeze(correlationId)
                .accountId(accountId.orElse(SetWithdrawalFreezeEncoder.accountIdNullValue()))
                .frozen(frozen ? Flag.YES : Flag.NO));
    }

    /** Ends a give-up. Only a booking needs the receiving account. */
    public int endGiveUp(long correlationId, TransferKey giveUp, AllocationState state, int receiverId) {
        return lengthOf(endGiveUp(correlationId)
                .reference(giveUp.reference())
                .accountId(giveUp.accountId())
                .allocationId(giveUp.id())
                .receiverId(receiverId)
                .state(state));
    }

    /** Adds an instrument without fees, whose lot and tick are one smallest unit of their asset. */
    public int addInstrument(long correlationId, int instrumentId, int baseAssetId, int quoteAssetId, String symbol) {
        return lengthOf(instrument(correlationId, instrumentId, baseAssetId, quoteAssetId, symbol));
    }

    /** Writes the same command and returns its encoder, so that the caller can set other fees and units. */
    public AddInstrumentEncoder instrument(
            long correlationId, int instrumentId, int baseAssetId, int quoteAssetId, String symbol) {
        return addInstrument(correlationId)
                .instrumentId(instrumentId)
                .baseAssetId(baseAssetId)
                .quoteAssetId(quoteAssetId)
                .lotBaseUnits(1)
                .tickQuoteUnits(1)
                .symbol(symbol);
    }

    /**
     * Sets the tick table of an instrument. It uses the given divisor, which is the current one or a multiple of it.
     */
    public int setTicks(long correlationId, int instrumentId, int tickDivisor, TickTable table) {
        SetTicksEncoder ticks =
                setTicks(correlationId).instrumentId(instrumentId).tickDivisor(tickDivisor);
        for (int row = 0; row < TickTable.MAX_RANGES; row++) {
            ticks.steps(row, table.stepAt(row)).starts(row, table.startAt(row));
        }
        return lengthOf(ticks);
    }

    /** Sets the bounds of an instrument. {@link #KEEP} and {@link #KEEP_INT} keep one of the first five. */
    public int setBounds(long correlationId, int instrumentId, Bounds bounds) {
        return lengthOf(setBounds(correlationId)
                .instrumentId(instrumentId)
                .minOrderValue(bounds.minOrderValue())
                .maxIcebergParts(bounds.maxIcebergParts())
                .maxTrailingStops(bounds.maxTrailingStops())
                .maxTrades(bounds.maxTrades())
                .maxRoundOrders(bounds.maxRoundOrders())
                .maxOpenOrders(bounds.maxOpenOrders())
                .maxStopOrders(bounds.maxStopOrders())
                .maxOcoOrders(bounds.maxOcoOrders())
                .maxIcebergOrders(bounds.maxIcebergOrders())
                .exemptMarketOrders(bounds.exemptMarketOrders())
                .queueOrders(bounds.queueOrders()));
    }

    /** Sets the fees of an instrument in millionths of the value. {@link #KEEP_INT} keeps a fee. */
    public int setFeesInPpm(long correlationId, int instrumentId, int makerPpm, int takerPpm) {
        return setFeesInPpm(correlationId, instrumentId, makerPpm, takerPpm, FeeAsset.NULL_VAL);
    }

    /** Also sets the asset of the fees, unless it is NULL_VAL. */
    public int setFeesInPpm(long correlationId, int instrumentId, int makerPpm, int takerPpm, FeeAsset asset) {
        SetFeesEncoder fees = setFees(correlationId).instrumentId(instrumentId);
        if (asset != FeeAsset.NULL_VAL) {
            fees.setsFeeAsset(Flag.YES).feeAsset(asset);
        }
        if (makerPpm != KEEP_INT) {
            fees.makerFeeBps(FeeSchedule.wholeBps(makerPpm)).makerExtraPpm(FeeSchedule.extraPpm(makerPpm));
        }
        if (takerPpm != KEEP_INT) {
            fees.takerFeeBps(FeeSchedule.wholeBps(takerPpm)).takerExtraPpm(FeeSchedule.extraPpm(takerPpm));
        }
        return lengthOf(fees);
    }

    /** Sets the fee schedule of an account or a firm. */
    public int setFeeSchedule(long correlationId, int accountId, FeeSchedule schedule) {
        return lengthOf(setFeeSchedule(correlationId)
                .accountId(accountId)
                .makerPpm(schedule.makerPpm())
                .takerPpm(schedule.takerPpm())
                .minimum(schedule.minimum())
                .perShare(schedule.perShare())
                .minimumAssetId(schedule.minimumAssetId()));
    }

    /** Removes the fee schedule of an account or a firm. */
    public int removeFeeSchedule(long correlationId, int accountId) {
        return lengthOf(setFeeSchedule(correlationId).accountId(accountId).removed(Flag.YES));
    }

    /** Sets the margin that positions in an instrument need. */
    public int setMarginTerms(long correlationId, int instrumentId, MarginTerms terms) {
        return lengthOf(setMarginTerms(correlationId)
                .instrumentId(instrumentId)
                .initialBps(terms.initialBps())
                .maintenanceBps(terms.maintenanceBps())
                .shortInitialBps(terms.shortInitialBps())
                .shortMaintenanceBps(terms.shortMaintenanceBps())
                .minimumPerShare(terms.minimumPerShare()));
    }

    /** Sets the durations of the auctions of an instrument. {@link #KEEP_INT} keeps a duration. */
    public int setDurations(long correlationId, int instrumentId, AuctionDurations durations) {
        return lengthOf(setDurations(correlationId)
                .instrumentId(instrumentId)
                .auctionSeconds(durations.auctionSeconds())
                .extensionSeconds(durations.extensionSeconds())
                .reopeningSeconds(durations.reopeningSeconds())
                .randomEndSeconds(durations.randomEndSeconds())
                .calmSeconds(durations.calmSeconds()));
    }

    /** Sets the levels and times of the circuit breaker. {@link #KEEP_INT} keeps a setting. */
    public int setCircuitBreaker(long correlationId, BreakerRules rules) {
        return lengthOf(setCircuitBreaker(correlationId)
                .level1Bps(rules.level1Bps())
                .level2Bps(rules.level2Bps())
                .level3Bps(rules.level3Bps())
                .haltSeconds(rules.haltSeconds())
                .cutoffSeconds(rules.cutoffSeconds()));
    }

    /** Resumes the whole market without reopening auctions. */
    public int resumeMarketImmediately(long correlationId) {
        return lengthOf(setMarketHalt(correlationId).halted(Flag.NO).immediately(Flag.YES));
    }

    /** Moves an instrument to a phase, without a reopening auction after a halt. */
    public int changePhaseImmediately(long correlationId, int instrumentId, Phase phase) {
        return lengthOf(changePhase(correlationId)
                .instrumentId(instrumentId)
                .phase(phase)
                .immediately(Flag.YES));
    }

    /** Schedules a corporate action for a date in days since 1970. With the date 0, it takes effect now. */
    public int scheduleAction(long correlationId, int instrumentId, int exDate, CorporateAction.Terms terms) {
        return lengthOf(scheduleAction(correlationId)
                .instrumentId(instrumentId)
                .exDate(exDate)
                .kind(terms.kind())
                .amount(terms.amount())
                .symbol(terms.symbol())
                .newShares(terms.newShares())
                .oldShares(terms.oldShares()));
    }

    /**
     * Corrects a trade, or cancels it if the new price and quantity are 0.
     *
     * @param revision the number of corrections that the trade has had so far
     */
    public int amendTrade(long correlationId, ExchangeTrade trade, int revision, long price, long lots, String reason) {
        ExchangeTrade.Party buyer = trade.buyer();
        ExchangeTrade.Party seller = trade.seller();
        return lengthOf(amendTrade(correlationId)
                .newPrice(price)
                .newQuantity(lots)
                .matchId(trade.match())
                .tradeTime(trade.time())
                .price(buyer.terms().price())
                .quantity(buyer.terms().quantity())
                .value(buyer.terms().value())
                .buyExecutionId(buyer.execution())
                .buyOrderId(buyer.order())
                .buyFee(buyer.terms().fee())
                .buyBaseFee(buyer.terms().baseFee())
                .sellExecutionId(seller.execution())
                .sellOrderId(seller.order())
                .sellFee(seller.terms().fee())
                .buyerId(buyer.account())
                .sellerId(seller.account())
                .instrumentId(trade.instrument())
                .revision(revision)
                .reason(reason)
                .buyLiquidity(buyer.liquidity()));
    }

    /** The header has the offered version too. */
    @Override
    public int offerVersion(long correlationId, int node, int nodes, int offered) {
        int length = super.offerVersion(correlationId, node, nodes, offered);
        header.version(offered);
        return length;
    }
}
