package dev.bourse.sandbox.fault.kinds;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.front.CallInFlight;
import dev.bourse.sandbox.front.FaultInjector;
import dev.bourse.sandbox.front.InjectedFault;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.market.HouseFaults;
import dev.bourse.sandbox.market.HouseFaults.Target;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A person or the venue acts on the account, between an accepted request and the next request. */
abstract class OutsideAction extends InjectedFault {
    OutsideAction(FaultSpec spec) {
        super(spec.on(FaultTrigger.TRADING_AND_QUERIES));
    }

    /** Runs on the market's thread. False if there was nothing to act on. */
    protected abstract boolean act(DrivenMarket market, Target target);

    @Override
    protected final void afterAcceptance(Fault fault, CallInFlight call, VenueAnswer answer) {
        FaultInjector venue = call.venue();
        String order = answer.orderId().isEmpty() ? call.request().orderId() : answer.orderId();
        Target target = new Target(venue.account(), call.symbol(), order);
        venue.holdRequests(() ->
                call.attempt(fault, () -> venue.inMarket(market -> market.call(driven -> act(driven, target)))));
    }

    static <T> boolean actOn(Optional<T> subject, Consumer<T> action) {
        subject.ifPresent(action);
        return subject.isPresent();
    }

    /** The target's instrument unless it is delisted, or without a symbol that of the program's order. */
    static Optional<Integer> instrument(DrivenMarket market, Target target) {
        return target.symbol().isEmpty()
                ? order(market, target, _ -> true).map(ExchangeOrder::instrument)
                : Optional.of(market.view().instrumentId(target.symbol()))
                        .filter(id -> id >= 0 && !market.view().priced(id).isDelisted());
    }

    /** Among the program's open orders that suit, the target or else the newest. */
    static Optional<ExchangeOrder> order(DrivenMarket market, Target target, Predicate<ExchangeOrder> suits) {
        int account = Math.toIntExact(target.account());
        return market.openOrders(account).stream()
                .filter(order ->
                        suits.test(order) && !order.terms().clientOrderId().startsWith(HouseFaults.PERSON))
                .max(Comparator.comparing((ExchangeOrder order) -> target.matches(account, order.id()))
                        .thenComparingLong(ExchangeOrder::id));
    }

    /** No command lets the venue end a single order. The kill switch is the one that leaves other accounts alone. */
    static void endOrders(DrivenMarket market, int owner) {
        market.execute(market.writer().setKillSwitch(0, owner, /* engaged= */ true));
        market.execute(market.writer().setKillSwitch(0, owner, /* engaged= */ false));
    }
}
