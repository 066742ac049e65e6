package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults;
import dev.bourse.sandbox.market.HouseFaults.Target;
import dev.bourse.sandbox.market.Interventions;

/** The price moves through a stop order, which trades. */
public final class StopFiresFault extends OutsideAction {

    public StopFiresFault() {
        super(fault("stop-fires")
                .precedence(4)
                .priority(20)
                .traits(FaultTrait.ON_ORDERS, FaultTrait.ON_PRICE)
                .aimsAt(FaultSite::placesStop)
                .phrase(_ -> "your stop was triggered")
                .remedy(_ -> PriceJumpFault.REMEDY));
    }

    @Override
    protected boolean act(DrivenMarket market, Target target) {
        return actOn(
                order(market, target, each -> awaitsStop(each) && market.phase(each.instrument()) == Phase.CONTINUOUS),
                stop -> fire(market, stop));
    }

    /** A suspended order waits for something else, such as the price at which it takes a profit. */
    private static boolean awaitsStop(ExchangeOrder order) {
        return order.terms().triggerPrice() > 0 && (order.terms().isOco() || !order.suspended());
    }

    private static void fire(DrivenMarket market, ExchangeOrder stop) {
        new Interventions(market)
                .jumpToStop(
                        stop.instrument(), stop.terms().isBuy(), stop.terms().triggerPrice(), stop.remaining());
        // A stop with a limit may rest now.
        Target triggered =
                new Target(stop.account(), market.view().instrumentSymbol(stop.instrument()), Long.toString(stop.id()));
        HouseFaults.fill(market, triggered, 100, 1);
    }
}
