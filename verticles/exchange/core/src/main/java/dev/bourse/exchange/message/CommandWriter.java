package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.CancelAllOfAccountEncoder;
import dev.bourse.exchange.protocol.CancelOrderEncoder;
import dev.bourse.exchange.protocol.ChangeKycEncoder;
import dev.bourse.exchange.protocol.CloseAccountEncoder;
import dev.bourse.exchange.protocol.DepositEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OpenAccountEncoder;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.SetAccountLimitsEncoder;
import dev.bourse.exchange.protocol.SetCancelTimerEncoder;
import dev.bourse.exchange.protocol.SetKillSwitchEncoder;
import dev.bourse.exchange.protocol.WithdrawEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Writes commands for accounts and orders as SBE messages with header to the start of a buffer. {@link #market} and
 * {@link #transfers} write the other commands. Each method returns the length of the message. The core checks the
 * values, this class does not. Not thread-safe.
 */
public final class CommandWriter {
    /** Length of a place command with options in bytes. */
    public static final int PLACE_WITH_OPTIONS =
            MessageHeaderEncoder.ENCODED_LENGTH + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH;
    /** Maximum length of a command in bytes. */
    public static final int LONGEST = PLACE_WITH_OPTIONS;
    /** Length of a place command in bytes. */
    public static final int PLACE = MessageHeaderEncoder.ENCODED_LENGTH + PlaceOrderEncoder.BLOCK_LENGTH;
    /** Length of a replace command in bytes. */
    public static final int REPLACE = MessageHeaderEncoder.ENCODED_LENGTH + ReplaceOrderEncoder.BLOCK_LENGTH;

    private static final int CANCEL = MessageHeaderEncoder.ENCODED_LENGTH + CancelOrderEncoder.BLOCK_LENGTH;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OpenAccountEncoder openAccount = new OpenAccountEncoder();
    private final ChangeKycEncoder changeKyc = new ChangeKycEncoder();
    private final CloseAccountEncoder closeAccount = new CloseAccountEncoder();
    private final DepositEncoder deposit = new DepositEncoder();
    private final WithdrawEncoder withdraw = new WithdrawEncoder();
    private final SetAccountLimitsEncoder setAccountLimits = new SetAccountLimitsEncoder();
    private final PlaceOrderEncoder placeOrder = new PlaceOrderEncoder();
    private final PlaceOrderWithOptionsEncoder options = new PlaceOrderWithOptionsEncoder();
    private final SetCancelTimerEncoder setCancelTimer = new SetCancelTimerEncoder();
    private final ReplaceOrderEncoder replaceOrder = new ReplaceOrderEncoder();
    private final CancelOrderEncoder cancelOrder = new CancelOrderEncoder();
    private final CancelAllOfAccountEncoder cancelAllOfAccount = new CancelAllOfAccountEncoder();
    private final SetKillSwitchEncoder setKillSwitch = new SetKillSwitchEncoder();
    private final MutableDirectBuffer buffer;
    private final MarketCommandWriter market;
    private final TransferCommandWriter transfers;
    private final FirmCommandWriter firms;

    /** Creates a writer to the start of a buffer. */
    public CommandWriter(MutableDirectBuffer buffer) {
        this.buffer = buffer;
        market = new MarketCommandWriter(buffer);
        transfers = new TransferCommandWriter(buffer);
        firms = new FirmCommandWriter(buffer);
    }

    /** Returns the writer of commands for assets, instruments, markets and time. It uses the same buffer. */
    public MarketCommandWriter market() {
        return market;
    }

    /** Returns the writer of commands for the states of transfers. It uses the same buffer. */
    public TransferCommandWriter transfers() {
        return transfers;
    }

    /** Returns the writer of commands for firms and allocations. It uses the same buffer. */
    public FirmCommandWriter firms() {
        return firms;
    }

    /** Opens an account with KYC state NONE. */
    public int openAccount(long correlationId, int accountId) {
        openAccount
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId);
        return HEADER + OpenAccountEncoder.BLOCK_LENGTH;
    }

    /** Sets an account's identity verification state. */
    public int changeKyc(long correlationId, int accountId, Kyc kyc) {
        return answerCheck(correlationId, accountId, kyc, ChangeKycEncoder.checkIdNullValue());
    }

    /** Answers an identity check, which is identified by the number of the output that requested it. */
    public int answerCheck(long correlationId, int accountId, Kyc kyc, long checkId) {
        changeKyc
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .checkId(checkId)
                .accountId(accountId)
                .kyc(kyc);
        return HEADER + ChangeKycEncoder.BLOCK_LENGTH;
    }

    /** Closes an empty account permanently. */
    public int closeAccount(long correlationId, int accountId) {
        closeAccount
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId);
        return HEADER + CloseAccountEncoder.BLOCK_LENGTH;
    }

    /** Adds to an account's available balance. The reference is a number, written in digits. */
    public int deposit(long correlationId, int accountId, int assetId, long amount, long reference) {
        return deposit(correlationId, accountId, assetId, amount, Long.toString(reference));
    }

    /** Adds to an account's available balance. */
    public int deposit(long correlationId, int accountId, int assetId, long amount, String reference) {
        deposit.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .reference(reference)
                .accountId(accountId)
                .amount(amount)
                .assetId(assetId);
        return HEADER + DepositEncoder.BLOCK_LENGTH;
    }

    /** Requests a withdrawal. The reference is a number, written in digits. */
    public int withdraw(long correlationId, int accountId, int assetId, long amount, long reference) {
        return withdraw(correlationId, accountId, assetId, amount, Long.toString(reference));
    }

    /** Requests a withdrawal. */
    public int withdraw(long correlationId, int accountId, int assetId, long amount, String reference) {
        withdraw.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .reference(reference)
                .accountId(accountId)
                .amount(amount)
                .assetId(assetId);
        return HEADER + WithdrawEncoder.BLOCK_LENGTH;
    }

    /** Sets an account's risk limits over all instruments. */
    public int setAccountLimits(
            long correlationId,
            int accountId,
            int maxOpenOrders,
            int maxOrdersPerSecond,
            long maxOrderQuantity,
            long maxOrderValue,
            long maxPosition,
            long maxDayVolume) {
        setAccountLimits
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .maxOpenOrders(maxOpenOrders)
                .maxOrdersPerSecond(maxOrdersPerSecond)
                .maxOrderQuantity(maxOrderQuantity)
                .maxOrderValue(maxOrderValue)
                .maxPosition(maxPosition)
                .maxDayVolume(maxDayVolume);
        buffer.putInt(setAccountLimits.offset() + SetAccountLimitsEncoder.paddingEncodingOffset(), 0);
        return HEADER + SetAccountLimitsEncoder.BLOCK_LENGTH;
    }

    /**
     * Writes a place command without a client order id and returns its encoder, so that the caller can set more fields.
     * Optional fields have no value and the others are 0, which is a GTC limit buy. The length is {@link #PLACE}.
     */
    public PlaceOrderEncoder place(long correlationId, int accountId, int instrumentId) {
        buffer.setMemory(0, PLACE, (byte) 0);
        return placeOrder
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .instrumentId(instrumentId)
                .price(PlaceOrderEncoder.priceNullValue())
                .stopPrice(PlaceOrderEncoder.stopPriceNullValue())
                .displayQuantity(PlaceOrderEncoder.displayQuantityNullValue())
                .minimumQuantity(PlaceOrderEncoder.minimumQuantityNullValue())
                .expireTime(PlaceOrderEncoder.expireTimeNullValue())
                .funds(PlaceOrderEncoder.fundsNullValue());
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
        buffer.setMemory(0, REPLACE, (byte) 0);
        return replaceOrder
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .orderId(orderId)
                .price(ReplaceOrderEncoder.priceNullValue())
                .quantity(ReplaceOrderEncoder.quantityNullValue())
                .stopPrice(ReplaceOrderEncoder.stopPriceNullValue());
    }

    /** Writes a replace command for the order with this client order id. */
    public ReplaceOrderEncoder replace(long correlationId, int accountId, String clientOrderId) {
        return replace(correlationId, accountId, ReplaceOrderEncoder.orderIdNullValue())
                .clientOrderId(clientOrderId);
    }

    /** Cancels one order. */
    public int cancelOrder(long correlationId, int accountId, long orderId) {
        buffer.setMemory(0, CANCEL, (byte) 0);
        cancelOrder
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .orderId(orderId);
        return CANCEL;
    }

    /** Cancels the order with this client order id. */
    public int cancelOrder(long correlationId, int accountId, String clientOrderId) {
        cancelOrder(correlationId, accountId, CancelOrderEncoder.orderIdNullValue());
        cancelOrder.clientOrderId(clientOrderId);
        return CANCEL;
    }

    /**
     * Cancels the order whose client order id is this number, written in digits. The number is 0 or more. Allocates
     * nothing.
     */
    public int cancelNumbered(long correlationId, int accountId, long clientOrderId) {
        cancelOrder(correlationId, accountId, CancelOrderEncoder.orderIdNullValue());
        buffer.putNaturalLongAscii(
                cancelOrder.offset() + CancelOrderEncoder.clientOrderIdEncodingOffset(), clientOrderId);
        return CANCEL;
    }

    /** Cancels all open orders of an account, newest first. */
    public int cancelAllOfAccount(long correlationId, int accountId) {
        return cancelAllOfAccount(correlationId, accountId, CancelAllOfAccountEncoder.instrumentIdNullValue());
    }

    /** Cancels an account's open orders of an instrument, newest first. */
    public int cancelAllOfAccount(long correlationId, int accountId, int instrumentId) {
        cancelAllOfAccount
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .instrumentId(instrumentId);
        return HEADER + CancelAllOfAccountEncoder.BLOCK_LENGTH;
    }

    /**
     * Engages or releases an account's kill switch. When it is engaged, all orders of the account are cancelled and new
     * ones are rejected.
     */
    public int setKillSwitch(long correlationId, int accountId, Flag engaged) {
        setKillSwitch
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .engaged(engaged);
        return HEADER + SetKillSwitchEncoder.BLOCK_LENGTH;
    }

    /** Sets the cancel timer of a connection, or with connection 0 that of the whole account. */
    public int setCancelTimer(long correlationId, int accountId, long connectionId, long timeoutMicros) {
        setCancelTimer
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .connectionId(connectionId)
                .timeout(timeoutMicros)
                .accountId(accountId);
        buffer.putInt(HEADER + SetCancelTimerEncoder.paddingEncodingOffset(), 0);
        return HEADER + SetCancelTimerEncoder.BLOCK_LENGTH;
    }
}
