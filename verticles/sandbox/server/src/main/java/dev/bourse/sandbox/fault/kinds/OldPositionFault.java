package dev.bourse.sandbox.fault.kinds;

import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import java.util.function.BooleanSupplier;

/** The account has bought before the client's first request. */
public final class OldPositionFault extends InjectedFault {

    public OldPositionFault() {
        super(fault("old-position")
                .on(FaultTrigger.START)
                .field("symbol", "ETHUSDT")
                .field("quantity", "1")
                .searchedWith(program -> AccountPast.fields(program, program.quantity()))
                .traits(FaultTrait.DEPRIVING_AT_BROKER, FaultTrait.ON_HOLDINGS)
                .phrase(fault -> "the account started with an existing position of "
                        + fault.quantity().toPlainString() + " " + fault.symbol())
                .remedy(_ -> AccountPast.REMEDY));
    }

    @Override
    protected BooleanSupplier prepareAccount(Fault fault, DrivenMarket market, int account, String path) {
        AccountPast past = new AccountPast(market, account, fault, path);
        past.requireTrading();
        return () -> buy(past);
    }

    private static boolean buy(AccountPast past) {
        long price = past.person.makeRoom(/* buys= */ true);
        long lots = past.lots(price);
        past.funded(
                past.terms.quoteAssetId(),
                past.amply(price, lots),
                () -> past.person.tradeWithHouse(/* buys= */ true, price, lots));
        return true;
    }
}
