package dev.bourse.gateway.order;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.order.EncodedOrder;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.AddInstrumentEncoder;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.CancelAllOfAccountEncoder;
import dev.bourse.exchange.protocol.CancelAllOfInstrumentEncoder;
import dev.bourse.exchange.protocol.CancelOrderEncoder;
import dev.bourse.exchange.protocol.ChangeKycEncoder;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.OpenAccountEncoder;
import dev.bourse.exchange.protocol.OpenFirmAccountEncoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.ScheduleActionEncoder;
import dev.bourse.exchange.protocol.SetCancelTimerEncoder;
import dev.bourse.exchange.protocol.SetKillSwitchEncoder;
import dev.bourse.exchange.protocol.SetMarketHaltEncoder;
import dev.bourse.exchange.protocol.SetTicksEncoder;
import dev.bourse.exchange.protocol.SetWithdrawalFreezeEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.gateway.model.Limits;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.request.Body;
import java.util.Arrays;
import java.util.OptionalInt;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the commands of the gateway, each as a new array. Not thread-safe. */
public final class Commands {
    private final byte[] bytes = new byte[CommandWriter.LONGEST];
    private final CommandWriter writer = new CommandWriter(new UnsafeBuffer(bytes));
    private long correlationId;

    /** Places an order. */
    public byte[] place(int account, NewOrder order) {
        return order.command(++correlationId, account);
    }

    /** Asks what an order would do. */
    public byte[] preview(int account, NewOrder order) {
        return order.dryRun(++correlationId, account);
    }

    /** Cancels all orders of an account after a time. 0 seconds turn this off. */
    public byte[] cancelAfter(int account, long seconds) {
        return copy(writer.setCancelTimer(++correlationId, account, 0, optional(seconds * 1_000_000)));
    }

    /** Cancels the orders of a connection after a time. 0 seconds cancel them now. */
    public byte[] cancelConnectionAfter(int account, long connectionId, long seconds) {
        return copy(writer.setCancelTimer(++correlationId, account, connectionId, seconds * 1_000_000));
    }

    /** Changes an open order. A value of 0 stays as it is. */
    public byte[] replace(int account, long orderId, long price, long quantity, long stopPrice) {
        writer.replace(++correlationId, account, orderId)
                .price(optional(price))
                .quantity(optional(quantity))
                .stopPrice(optional(stopPrice));
        return copy(CommandWriter.REPLACE);
    }

    /** Cancels an order. */
    public byte[] cancel(int account, OrderReference order) {
        return new EncodedOrder()
                .cancel(++correlationId, account, order.id(), order.clientOrderId())
                .toByteArray();
    }

    /** Cancels the buys, the sells or all orders of an account. */
    public byte[] cancelAll(int account, Sides sides) {
        return cancelAll(account, CommandWriter.ALL_INSTRUMENTS, sides);
    }

    /** Cancels these orders only in one instrument. */
    public byte[] cancelAll(int account, int instrument, Sides sides) {
        return copy(writer.cancelAllOfAccount(++correlationId, account, instrument, sides));
    }

    /** Returns true if a command cancels orders, or stops trading or withdrawals. */
    public static boolean cancels(byte[] command) {
        return switch (Messages.templateId(new UnsafeBuffer(command), 0)) {
            case CancelOrderEncoder.TEMPLATE_ID,
                    CancelAllOfAccountEncoder.TEMPLATE_ID,
                    CancelAllOfInstrumentEncoder.TEMPLATE_ID,
                    SetCancelTimerEncoder.TEMPLATE_ID,
                    SetKillSwitchEncoder.TEMPLATE_ID,
                    SetWithdrawalFreezeEncoder.TEMPLATE_ID,
                    SetMarketHaltEncoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Returns true if a command changes what order entry validates orders against. */
    public static boolean changesReferenceData(byte[] command) {
        return switch (Messages.templateId(new UnsafeBuffer(command), 0)) {
            case AddInstrumentEncoder.TEMPLATE_ID,
                    SetTicksEncoder.TEMPLATE_ID,
                    ScheduleActionEncoder.TEMPLATE_ID,
                    OpenAccountEncoder.TEMPLATE_ID,
                    OpenFirmAccountEncoder.TEMPLATE_ID,
                    ChangeKycEncoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Opens an account. */
    public byte[] open(int account) {
        return copy(writer.openAccount(++correlationId, account));
    }

    /** Creates or changes a firm. */
    public byte[] setFirm(String name, int maxAccounts) {
        return copy(writer.setFirm(++correlationId, name, maxAccounts));
    }

    /** Opens an account of a firm. */
    public byte[] openInFirm(int firm, String name, boolean block) {
        return copy(writer.openFirmAccount(++correlationId, firm, name, block));
    }

    /** Passes trades of a block account on to an account or to another firm. */
    public byte[] allocate(int account, String reference, int instrument, Side side, long lots, int receiver) {
        return copy(writer.allocate(++correlationId, account, reference, instrument, side, lots, receiver));
    }

    /** Books, refuses or cancels a give-up. */
    public byte[] endGiveUp(Allocation giveUp, AllocationState state, int receiver) {
        TransferKey key = new TransferKey(giveUp.account(), giveUp.id(), giveUp.reference());
        return copy(writer.endGiveUp(++correlationId, key, state, receiver));
    }

    /** Sets an account's verification state. */
    public byte[] verify(int account, Kyc kyc) {
        return copy(writer.changeKyc(++correlationId, account, kyc));
    }

    /** Engages or releases an account's kill switch. */
    public byte[] kill(int account, boolean engaged) {
        return copy(writer.setKillSwitch(++correlationId, account, engaged));
    }

    /** Adds an amount to an account. */
    public byte[] deposit(int account, int asset, long units, String reference, long cost) {
        return copy(writer.deposit(++correlationId, account, asset, units, reference, cost));
    }

    /** Requests a deposit, which is added when it is paid. */
    public byte[] announceDeposit(int account, int asset, long units, String reference, long cost) {
        return copy(writer.announceDeposit(++correlationId, account, asset, units, reference, cost));
    }

    /** Sets the state of a transfer. */
    public byte[] changeTransfer(TransferKey transfer, TransferState state, String reason) {
        return copy(writer.changeTransfer(++correlationId, transfer, state, reason));
    }

    /** Corrects a transfer with another one. */
    public byte[] correctTransfer(TransferKey transfer, TransferType type, long units, String reference) {
        return copy(writer.correctTransfer(++correlationId, transfer, type, units, reference));
    }

    /** Sets the amount up to which transfers of an asset are approved at once. */
    public byte[] setApprovalLimit(int asset, long units) {
        return copy(writer.setApprovalLimit(++correlationId, asset, units));
    }

    /** Requests a withdrawal. */
    public byte[] withdraw(int account, int asset, long units, String reference, long destinationId) {
        return copy(writer.withdraw(++correlationId, account, asset, units, reference, destinationId));
    }

    /** Freezes or releases the withdrawals of an account or a firm, or without one those of the whole market. */
    public byte[] freezeWithdrawals(OptionalInt account, boolean frozen) {
        return copy(writer.setWithdrawalFreeze(++correlationId, account, frozen));
    }

    /** Sets the currency of an account, and what it may borrow. */
    public byte[] setCreditLimit(int account, int asset, long units) {
        return copy(writer.setCreditLimit(++correlationId, account, asset, units));
    }

    /** Sets the margin that positions in an instrument need. */
    public byte[] setMarginTerms(int instrument, MarginTerms terms) {
        return copy(writer.setMarginTerms(++correlationId, instrument, terms));
    }

    /** Closes the position of an account, at a limit in ticks or better. */
    public byte[] liquidate(int account, ListedInstrument instrument, long price) {
        return copy(writer.liquidate(++correlationId, account, instrument.id(), price, instrument.tickDivisor()));
    }

    /** Answers the identity check that the output with the given number has requested. */
    public byte[] answerCheck(int account, Kyc kyc, long check) {
        return copy(writer.changeKyc(++correlationId, account, kyc, check));
    }

    /** Says whether the money is play money. The answer has the number of the last output. */
    public byte[] declareMarket(boolean simulated) {
        return copy(writer.declareMarket(++correlationId, simulated));
    }

    /** Declares a store of the exchange and its progress, or replaces the known store. */
    public byte[] declareStore(Store kind, long id, long progress, long settled, boolean replace) {
        return copy(writer.declareStore(++correlationId, kind, id, progress, settled, replace));
    }

    /** Adds an asset, whose number the core chooses. */
    public byte[] addAsset(int decimals, String symbol) {
        return copy(writer.addAsset(++correlationId, CommandWriter.NEXT_ID, decimals, symbol));
    }

    /** Adds an instrument, whose number the core chooses. */
    public byte[] addInstrument(NewInstrument terms) {
        return copy(writer.lengthOf(writer.addInstrument(++correlationId)
                .instrumentId(CommandWriter.NEXT_ID)
                .baseAssetId(terms.base().id())
                .quoteAssetId(terms.quote().id())
                .makerFeeBps(FeeSchedule.wholeBps(terms.fees().makerPpm()))
                .takerFeeBps(FeeSchedule.wholeBps(terms.fees().takerPpm()))
                .lotBaseUnits(terms.lotBaseUnits())
                .tickQuoteUnits(terms.tickQuoteUnits())
                .symbol(terms.symbol())
                .tickDivisor(terms.tickDivisor() == 1 ? 0 : terms.tickDivisor())));
    }

    /** Sets the tick table of an instrument. */
    public byte[] setTicks(int instrument, NewTicks ticks) {
        return copy(writer.setTicks(++correlationId, instrument, ticks.divisor(), ticks.table()));
    }

    /** Sets the matching policy of an instrument. */
    public byte[] setMatchingPolicy(int instrument, MatchingPolicy policy) {
        return copy(writer.setMatchingPolicy(++correlationId, instrument, policy));
    }

    /** Moves an instrument to a phase. */
    public byte[] changePhase(int instrument, Phase phase) {
        return copy(writer.changePhase(++correlationId, instrument, phase));
    }

    /** Moves an instrument to a phase without a reopening auction. */
    public byte[] changePhaseImmediately(int instrument, Phase phase) {
        return copy(writer.changePhaseImmediately(++correlationId, instrument, phase));
    }

    /**
     * Changes the market's trading day.
     *
     * @param date days since 1970, for a holiday
     * @param byMicros microseconds by which the market closes later
     */
    public byte[] overrideDay(DayOverride action, int date, long byMicros, String reason) {
        return copy(writer.overrideDay(++correlationId, 0, action, date, byMicros, reason));
    }

    /** Closes an account permanently. */
    public byte[] close(int account) {
        return copy(writer.closeAccount(++correlationId, account));
    }

    /**
     * Sets a firm's limits for an account, or the operator's limits if the firm is 0. The values are those of
     * {@link PartialUpdate}.
     */
    public byte[] setLimits(int account, int firm, Limits limits) {
        return copy(writer.lengthOf(writer.setAccountLimits(++correlationId)
                .accountId(account)
                .maxOpenOrders(PartialUpdate.toInt(limits.maxOpenOrders()))
                .maxOrdersPerSecond(PartialUpdate.toInt(limits.maxOrdersPerSecond()))
                .maxOrderQuantity(limits.maxOrderLots())
                .maxOrderValue(limits.maxOrderUnits())
                .maxPosition(limits.maxPositionLots())
                .maxDayVolume(limits.maxDayLots())
                .firmId(firm)));
    }

    /** Sets the limits of an instrument, with values of {@link PartialUpdate}. */
    public byte[] setLimits(int instrument, long orderQuantity, long orderValue, long position, long dayVolume) {
        return copy(writer.lengthOf(writer.setInstrumentLimits(++correlationId)
                .instrumentId(instrument)
                .maxOrderQuantity(orderQuantity)
                .maxOrderValue(orderValue)
                .maxPosition(position)
                .maxDayVolume(dayVolume)));
    }

    /** Sets the bounds of an instrument, with values of {@link PartialUpdate}. */
    public byte[] setBounds(int instrument, Bounds bounds) {
        return copy(writer.setBounds(++correlationId, instrument, bounds));
    }

    /** Sets the fees of an instrument in millionths, with values of {@link PartialUpdate}. NULL_VAL keeps the asset. */
    public byte[] setFees(int instrument, int makerPpm, int takerPpm, FeeAsset asset) {
        return copy(writer.setFeesInPpm(++correlationId, instrument, makerPpm, takerPpm, asset));
    }

    /** Gives an instrument that was just added the fees that {@link #addInstrument} cannot express. */
    public byte[] setFees(int instrument, NewInstrument terms) {
        FeeAsset asset = terms.feeAsset() == FeeAsset.QUOTE ? FeeAsset.NULL_VAL : terms.feeAsset();
        return setFees(instrument, terms.fees().makerPpm(), terms.fees().takerPpm(), asset);
    }

    /** Sets the fee schedule of an account or a firm. */
    public byte[] setFeeSchedule(int account, FeeSchedule schedule) {
        return copy(writer.setFeeSchedule(++correlationId, account, schedule));
    }

    /** Removes the fee schedule of an account or a firm. */
    public byte[] removeFeeSchedule(int account) {
        return copy(writer.removeFeeSchedule(++correlationId, account));
    }

    /** Sets the durations of the auctions of an instrument, with values of {@link PartialUpdate}. */
    public byte[] setDurations(int instrument, AuctionDurations durations) {
        return copy(writer.setDurations(++correlationId, instrument, durations));
    }

    /** Sets the levels and times of the circuit breaker, with values of {@link PartialUpdate}. */
    public byte[] setCircuitBreaker(BreakerRules rules) {
        return copy(writer.setCircuitBreaker(++correlationId, rules));
    }

    /** Sets the weight of an instrument in the index of the circuit breaker. */
    public byte[] setIndexWeight(int instrument, int weight) {
        return copy(writer.setIndexMember(++correlationId, instrument, weight));
    }

    /** Sets the price band and the collar of an instrument. */
    public byte[] setPriceBand(int instrument, int bandBps, int collarBps, long referencePrice) {
        return copy(writer.setPriceBands(++correlationId, instrument, bandBps, collarBps, referencePrice));
    }

    /** Cancels the buys, the sells or all orders in an instrument. */
    public byte[] cancelInstrument(int instrument, Sides sides) {
        return copy(writer.cancelAllOfInstrument(++correlationId, instrument, sides));
    }

    /** Sets the capacities of the exchange. An absent field keeps its current value. */
    public byte[] setCapacities(Body.Capacities body) {
        return copy(writer.lengthOf(writer.setCapacities(++correlationId)
                .orders((int) body.orders().whole(1, Integer.MAX_VALUE, 0))
                .ordersPerSide((int) body.ordersPerSide().whole(1, Integer.MAX_VALUE, 0))
                .ordersPerAccount((int) body.ordersPerAccount().whole(1, Integer.MAX_VALUE, 0))
                .accounts((int) body.accounts().whole(1, Integer.MAX_VALUE, 0))
                .holdings((int) body.holdings().whole(1, Integer.MAX_VALUE, 0))
                .idsPerSecond((int) body.idsPerSecond().whole(1, Integer.MAX_VALUE, 0))
                .idSeconds((int) body.idSeconds().whole(1, Capacities.MAX_ID_SECONDS, 0))));
    }

    /** Halts the whole market, or resumes it. */
    public byte[] haltMarket(boolean halted) {
        return copy(writer.setMarketHalt(++correlationId, halted));
    }

    /** Corrects the given revision of a trade, or cancels the trade if price and quantity are 0. */
    public byte[] amendTrade(ExchangeTrade trade, int revision, long price, long lots, String reason) {
        return copy(writer.amendTrade(++correlationId, trade, revision, price, lots, reason));
    }

    /** Resumes the whole market without reopening auctions. */
    public byte[] resumeMarketImmediately() {
        return copy(writer.resumeMarketImmediately(++correlationId));
    }

    /** Delists an instrument permanently. */
    public byte[] delist(int instrument) {
        return copy(writer.delistInstrument(++correlationId, instrument));
    }

    /** Schedules a corporate action for a date in days since 1970, or with 0 lets it take effect now. */
    public byte[] scheduleAction(int instrument, int exDate, CorporateAction.Terms terms) {
        return copy(writer.scheduleAction(++correlationId, instrument, exDate, terms));
    }

    /** Cancels a scheduled corporate action. */
    public byte[] cancelAction(long id) {
        return copy(writer.cancelAction(++correlationId, id));
    }

    /** Makes the core hash the book of an instrument. */
    public byte[] hashBook(int instrument) {
        return copy(writer.hashBook(++correlationId, instrument));
    }

    /** The correlation id for a command that is encoded elsewhere. */
    public long nextCorrelationId() {
        return ++correlationId;
    }

    /** Changes nothing. The answer has the number of the last output. */
    public byte[] tick() {
        return copy(writer.tick(++correlationId));
    }

    /** Converts 0, which means that a field is absent, to the null value of SBE. */
    private static long optional(long value) {
        return value == 0 ? ReplaceOrderEncoder.priceNullValue() : value;
    }

    private byte[] copy(int length) {
        return Arrays.copyOf(bytes, length);
    }
}
