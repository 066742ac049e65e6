package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The account starts without the base asset, so no old holdings cover a sale that is too large. */
public final class EmptyWalletFault extends InjectedFault {
    public EmptyWalletFault() {
        super(fault("empty-wallet")
                .on(FaultTrigger.START)
                .field("symbol", "ETHUSDT")
                .priority(8)
                .searchedWith(program -> Map.of("symbol", program.symbol()))
                .traits(FaultTrait.ON_BALANCE)
                .aimsAt(site -> site.is(FaultSite.Trait.SELLS_ONLY_PURCHASES))
                .skippedIf(ProgramProfile::atBroker, "a brokerage account already starts without shares")
                .phrase(fault -> "the account started without the base asset of " + fault.symbol())
                .remedy(_ -> "Sell only what you received: the filled quantity minus any fee paid in that asset."));
    }

    @Override
    protected BooleanSupplier prepareAccount(Fault fault, DrivenMarket market, int account, String path) {
        AccountPast past = new AccountPast(market, account, fault, path);
        return () -> {
            past.setAvailable(past.terms.baseAssetId(), 0);
            return true;
        };
    }
}
