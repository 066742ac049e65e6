package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.protocol.AccountLimitsSetEncoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.risk.AccountLimits;

/** Writes the outputs about accounts as numbered SBE messages. */
public final class AccountOutputs {
    private final OutputNumbering numbering;

    public AccountOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void opened(int accountId) {
        numbering.send(numbering.begin().accountOpened().accountId(accountId));
    }

    public void kycChanged(int accountId, Kyc kyc) {
        numbering.send(numbering.begin().kycChanged().accountId(accountId).kyc(kyc));
    }

    public void closed(int accountId) {
        numbering.send(numbering.begin().accountClosed().accountId(accountId));
    }

    /** Begins with the previous limits of an account. {@link #limitsSet} adds the new ones and sends the output. */
    public AccountLimitsSetEncoder limitsBefore(AccountLimits limits, int set) {
        return numbering
                .begin()
                .accountLimitsSet()
                .oldMaxOpenOrders(limits.openOrdersIn(set))
                .oldMaxOrdersPerSecond(limits.ordersPerSecondIn(set))
                .oldMaxOrderQuantity(limits.in(set, AccountLimits.ORDER_QUANTITY))
                .oldMaxOrderValue(limits.in(set, AccountLimits.ORDER_VALUE))
                .oldMaxPosition(limits.in(set, AccountLimits.POSITION))
                .oldMaxDayVolume(limits.in(set, AccountLimits.DAY_VOLUME));
    }

    public void limitsSet(AccountLimitsSetEncoder output, AccountLimits limits, int set, int accountId, int firmId) {
        numbering.send(output.accountId(accountId)
                .maxOpenOrders(limits.openOrdersIn(set))
                .maxOrdersPerSecond(limits.ordersPerSecondIn(set))
                .maxOrderQuantity(limits.in(set, AccountLimits.ORDER_QUANTITY))
                .maxOrderValue(limits.in(set, AccountLimits.ORDER_VALUE))
                .maxPosition(limits.in(set, AccountLimits.POSITION))
                .maxDayVolume(limits.in(set, AccountLimits.DAY_VOLUME))
                .firmId(firmId));
    }

    public void killSwitchSet(int accountId, boolean engaged) {
        numbering.send(numbering.begin().killSwitchSet().accountId(accountId).engaged(engaged ? Flag.YES : Flag.NO));
    }

    public void allCancelled(int accountId, int instrumentId, long orders, CancelReason reason) {
        allCancelled(accountId, instrumentId, Sides.BOTH, orders, reason);
    }

    public void allCancelled(int accountId, int instrumentId, Sides sides, long orders, CancelReason reason) {
        numbering.send(numbering
                .begin()
                .allCancelled()
                .accountId(accountId)
                .instrumentId(instrumentId)
                .orders(orders)
                .reason(reason)
                .sides(sides));
    }
}
