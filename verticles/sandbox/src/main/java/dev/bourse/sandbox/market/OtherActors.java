package dev.bourse.sandbox.market;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.front.FaultMarket;
import dev.bourse.sandbox.front.FaultMarket.Target;
import dev.bourse.sandbox.scenario.SandboxTrader;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What a person, the venue or the market does to an account while its program runs. */
final class OtherActors {
    private static final BigDecimal HALVING_PERCENT = BigDecimal.valueOf(-50);

    private final DrivenMarket market;
    private final CoreView view;
    private final Target target;
    private final int account;

    OtherActors(DrivenMarket market, Target target) {
        this.market = market;
        this.target = target;
        view = market.view();
        account = Math.toIntExact(target.account());
    }

    /** False if there was nothing to act on. */
    boolean act(FaultKind kind) {
        return switch (kind) {
            case MANUAL_TRADE ->
                instrument()
                        .filter(id -> trades(id) && new ManualTrader(market, account, id).closeAll())
                        .isPresent();
            case MANUAL_CANCEL ->
                actOn(order(_ -> true), order -> market.execute(market.writer().cancelOrder(0, account, order.id())));
            case VENUE_CANCEL -> actOn(order(_ -> true), _ -> endOrders(account));
            case STOP_FIRES -> actOn(order(each -> awaitsStop(each) && trades(each.instrument())), this::fire);
            case DELISTING ->
                actOn(instrument(), id -> market.execute(market.writer().delistInstrument(0, id)));
            case SPLIT -> actOn(instrument(), this::split);
            default -> throw new IllegalArgumentException(kind + " is no act of others");
        };
    }

    private static <T> boolean actOn(Optional<T> subject, Consumer<T> action) {
        subject.ifPresent(action);
        return subject.isPresent();
    }

    /** The target's instrument unless it is delisted, or without a symbol that of the program's order. */
    private Optional<Integer> instrument() {
        return target.symbol().isEmpty()
                ? order(_ -> true).map(ExchangeOrder::instrument)
                : Optional.of(view.instrumentId(target.symbol()))
                        .filter(id -> id >= 0 && !view.priced(id).isDelisted());
    }

    /** Among the program's open orders that suit, the target or else the newest. */
    private Optional<ExchangeOrder> order(Predicate<ExchangeOrder> suits) {
        return market.openOrders(account).stream()
                .filter(order ->
                        suits.test(order) && !order.terms().clientOrderId().startsWith(FaultMarket.PERSON))
                .max(Comparator.comparing((ExchangeOrder order) -> target.matches(account, order.id()))
                        .thenComparingLong(ExchangeOrder::id));
    }

    private boolean trades(int instrument) {
        return market.phase(instrument) == Phase.CONTINUOUS;
    }

    /** A suspended order waits for something else, such as the price at which it takes a profit. */
    private static boolean awaitsStop(ExchangeOrder order) {
        return order.terms().triggerPrice() > 0 && (order.terms().isOco() || !order.suspended());
    }

    private void fire(ExchangeOrder stop) {
        new Interventions(market)
                .jumpToStop(
                        stop.instrument(), stop.terms().isBuy(), stop.terms().triggerPrice(), stop.remaining());
        // A stop with a limit may rest now.
        Target triggered = new Target(account, view.instrumentSymbol(stop.instrument()), Long.toString(stop.id()));
        HouseFaults.fill(market, triggered, 100, 1);
    }

    /** No command lets the venue end a single order. The kill switch is the one that leaves other accounts alone. */
    private void endOrders(int owner) {
        market.execute(market.writer().setKillSwitch(0, owner, /* engaged= */ true));
        market.execute(market.writer().setKillSwitch(0, owner, /* engaged= */ false));
    }

    /** The core splits no asset in which other instruments are priced, and none twice on one day. */
    private void split(int instrument) {
        market.activate(instrument);
        int command = market.writer().scheduleAction(0, instrument, 0, CorporateAction.Terms.split(2, 1));
        if (CommandOutcome.of(market.send(command), 0).rejection().isPresent()) {
            redenominate(instrument);
        }
    }

    /** Ends the traders' orders, halves the price, and gives two units for one. */
    private void redenominate(int instrument) {
        int asset = view.priced(instrument).baseAssetId();
        List<SandboxTrader> traders = market.blueprint().traders();
        for (SandboxTrader trader : traders) {
            if (market.openOrders(trader.account()).stream()
                    .map(order -> view.priced(order.instrument()))
                    .anyMatch(pair -> pair.baseAssetId() == asset || pair.quoteAssetId() == asset)) {
                endOrders(trader.account());
            }
        }
        Interventions interventions = new Interventions(market);
        interventions.jump(view.instrumentSymbol(instrument), HALVING_PERCENT);
        for (SandboxTrader trader : traders) {
            long doubled = Math.min(2 * view.available(trader.account(), asset), Interventions.MAX_BALANCE);
            if (doubled > 0) {
                interventions.setAvailable(trader.account(), asset, doubled);
            }
        }
    }
}
