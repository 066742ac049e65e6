package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.protocol.AccountClosedEncoder;
import dev.bourse.exchange.protocol.AccountLimitsSetEncoder;
import dev.bourse.exchange.protocol.AccountOpenedEncoder;
import dev.bourse.exchange.protocol.AllCancelledEncoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.KillSwitchSetEncoder;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.KycChangedEncoder;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.risk.AccountLimits;

/** Writes the outputs about accounts as numbered SBE messages. */
public final class AccountOutputs {
    private final OutputNumbering numbering;
    private final AccountOpenedEncoder opened = new AccountOpenedEncoder();
    private final KycChangedEncoder kycChanged = new KycChangedEncoder();
    private final AccountClosedEncoder closed = new AccountClosedEncoder();
    private final AccountLimitsSetEncoder limitsSet = new AccountLimitsSetEncoder();
    private final KillSwitchSetEncoder killSwitchSet = new KillSwitchSetEncoder();
    private final AllCancelledEncoder allCancelled = new AllCancelledEncoder();

    public AccountOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void opened(int accountId) {
        opened.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId);
        numbering.send(AccountOpenedEncoder.BLOCK_LENGTH);
    }

    public void kycChanged(int accountId, Kyc kyc) {
        kycChanged
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId)
                .kyc(kyc);
        numbering.send(KycChangedEncoder.BLOCK_LENGTH);
    }

    public void closed(int accountId) {
        closed.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId);
        numbering.send(AccountClosedEncoder.BLOCK_LENGTH);
    }

    /** Writes the previous limits of an account. {@link #limitsSet} adds the new limits and sends the message. */
    public void limitsBefore(AccountLimits limits, int set) {
        limitsSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .oldMaxOpenOrders(limits.openOrdersIn(set))
                .oldMaxOrdersPerSecond(limits.ordersPerSecondIn(set))
                .oldMaxOrderQuantity(limits.in(set, AccountLimits.ORDER_QUANTITY))
                .oldMaxOrderValue(limits.in(set, AccountLimits.ORDER_VALUE))
                .oldMaxPosition(limits.in(set, AccountLimits.POSITION))
                .oldMaxDayVolume(limits.in(set, AccountLimits.DAY_VOLUME));
    }

    public void limitsSet(AccountLimits limits, int set, int accountId, int firmId) {
        limitsSet
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId)
                .maxOpenOrders(limits.openOrdersIn(set))
                .maxOrdersPerSecond(limits.ordersPerSecondIn(set))
                .maxOrderQuantity(limits.in(set, AccountLimits.ORDER_QUANTITY))
                .maxOrderValue(limits.in(set, AccountLimits.ORDER_VALUE))
                .maxPosition(limits.in(set, AccountLimits.POSITION))
                .maxDayVolume(limits.in(set, AccountLimits.DAY_VOLUME));
        limitsSet.firmId(firmId);
        numbering.send(AccountLimitsSetEncoder.BLOCK_LENGTH);
    }

    public void killSwitchSet(int accountId, boolean engaged) {
        killSwitchSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId)
                .engaged(engaged ? Flag.YES : Flag.NO);
        numbering.send(KillSwitchSetEncoder.BLOCK_LENGTH);
    }

    public void allCancelled(int accountId, int instrumentId, long orders, CancelReason reason) {
        allCancelled(accountId, instrumentId, Sides.BOTH, orders, reason);
    }

    public void allCancelled(int accountId, int instrumentId, Sides sides, long orders, CancelReason reason) {
        allCancelled
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .accountId(accountId)
                .instrumentId(instrumentId)
                .orders(orders)
                .reason(reason)
                .sides(sides);
        numbering.send(AllCancelledEncoder.BLOCK_LENGTH);
    }
}
