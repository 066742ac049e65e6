package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The account has only a remainder of an asset, too small to be sold. */
public final class DustFault extends InjectedFault {
    /** The part of a lot that dust has, cut to the decimals of the asset. */
    private static final double ODD_PART = 0.7391;

    public DustFault() {
        super(fault("dust")
                .on(FaultTrigger.START)
                .field("symbol", "ETHUSDT")
                .searchedWith(program -> Map.of("symbol", program.symbol()))
                .traits(FaultTrait.DEPRIVING, FaultTrait.ON_HOLDINGS)
                .skippedIf(ProgramProfile::atBroker, "brokerage accounts have no dust")
                .phrase(fault -> "the account started with a dust balance for " + fault.symbol())
                .remedy(_ -> AccountPast.REMEDY));
    }

    @Override
    protected BooleanSupplier prepareAccount(Fault fault, DrivenMarket market, int account, String path) {
        AccountPast past = new AccountPast(market, account, fault, path);
        return () -> leaveDust(past);
    }

    /** False if every quantity of the asset can be sold, as with whole shares that have no minimum value. */
    private static boolean leaveDust(AccountPast past) {
        long units = past.person.minLots(past.price()) / 2 * past.terms.lotBaseUnits()
                + (long) (past.terms.lotBaseUnits() * ODD_PART);
        if (units > 0) {
            past.setAvailable(past.terms.baseAssetId(), units);
        }
        return units > 0;
    }
}
