package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.BooleanSupplier;

/** The account can pay only for a small quantity. */
public final class LittleMoneyFault extends InjectedFault {
    /** Little money still pays for the spread and the fee. */
    private static final BigDecimal WITH_COSTS = new BigDecimal("1.01");

    public LittleMoneyFault() {
        super(fault("little-money")
                .on(FaultTrigger.START)
                .field("symbol", "ETHUSDT")
                .field("quantity", "1")
                .searchedWith(program ->
                        AccountPast.fields(program, program.quantity().divide(BigDecimal.TWO)))
                .traits(FaultTrait.DEPRIVING, FaultTrait.ON_HOLDINGS)
                .phrase(fault ->
                        "the account could pay for only " + fault.quantity().toPlainString() + " " + fault.symbol())
                .remedy(_ -> AccountPast.REMEDY));
    }

    @Override
    protected BooleanSupplier prepareAccount(Fault fault, DrivenMarket market, int account, String path) {
        AccountPast past = new AccountPast(market, account, fault, path);
        return () -> leaveLittleMoney(past, fault, account);
    }

    private static boolean leaveLittleMoney(AccountPast past, Fault fault, int account) {
        BigDecimal lots = fault.quantity().divide(past.listed.lot(), MathContext.DECIMAL128);
        long units = past.person
                .lotValue(past.price())
                .multiply(lots)
                .multiply(WITH_COSTS)
                .longValue();
        past.setAvailable(past.terms.quoteAssetId(), units);
        if (past.market.view().portfolio(account).isPresent()) {
            past.market.send(past.market.writer().setCreditLimit(0, account, past.terms.quoteAssetId(), 0));
        }
        return true;
    }
}
