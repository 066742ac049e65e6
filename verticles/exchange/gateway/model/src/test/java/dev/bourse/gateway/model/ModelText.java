package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.AllocationState;
import java.util.ArrayList;
import java.util.List;

/** The data of a model as text, so that tests can compare two models. */
final class ModelText {
    private ModelText() {}

    /** All data. */
    static List<String> of(ReadModel model) {
        List<String> lines = new ArrayList<>();
        lines.add(model.applied() + " " + model.orderCount() + " " + model.eventCount() + " " + model.highestAccount());
        model.pending().forEach(account -> lines.add("pending " + account.id()));
        for (Account account : accounts(model)) {
            lines.add(account.id() + " " + account.kyc() + " since " + account.kycMicros() + " forgotten "
                    + account.forgotten() + " since " + account.since());
            account.orders(0)
                    .forEach(order -> lines.add(order(order)
                            + " " + order.status() + " " + order.cancelReason() + " " + order.createdMicros() + " "
                            + order.updatedMicros() + " first " + order.placed()));
            account.positions()
                    .forEach((id, of) -> lines.add("position " + id + " " + of.bought() + " " + of.boughtValue() + " "
                            + of.sold() + " " + of.soldValue() + " " + of.fees() + " "
                            + of.valuation()));
            account.orders(0)
                    .filter(order ->
                            account.orderOfClient(order.clientOrderId()).isPresent())
                    .forEach(order -> lines.add("client's " + order.clientOrderId() + " " + order.isComplete() + " "
                            + order.value() + " " + order.fee()));
        }
        lines.addAll(eventsAfter(model, 0));
        model.instruments()
                .forEach(each ->
                        lines.add(each.volume().total() + " " + each.volume().usual(Long.MAX_VALUE)));
        lines.addAll(present(model));
        return lines;
    }

    /** The current state, without history. */
    static List<String> present(ReadModel model) {
        List<String> lines = new ArrayList<>();
        model.assets().forEach(asset -> lines.add(asset.toString()));
        model.instruments()
                .forEach(each -> lines.add(each.id() + " " + each.symbol() + " " + each.base() + "/" + each.quote()
                        + " " + each.lot() + " " + each.tick() + " " + each.phase() + " " + each.fees() + " "
                        + each.feeAsset() + " "
                        + each.durations() + " " + each.matchingPolicy()));
        for (ListedInstrument each : model.instruments()) {
            for (boolean side : List.of(true, false)) {
                for (int at = 0; at < each.book().levelCount(side); at++) {
                    lines.add("level " + each.book().price(side, at) + " "
                            + each.book().displayed(side, at));
                }
            }
        }
        lines.add(String.valueOf(model.maxima()));
        lines.add(model.breaker.rules + " " + model.breaker.index + " " + model.breaker.weights() + model.feeSchedules);
        model.assets().forEach(asset -> lines.add("limit " + model.transfers().approvalLimit(asset)));
        model.assets().forEach(asset -> lines.add("lendable " + model.loans().lendable(asset)));
        model.transfers()
                .before(Long.MAX_VALUE)
                .forEach(each -> lines.add("transfer " + each.id() + " " + each.account() + " " + each.reference() + " "
                        + each.terms() + " " + each.state() + " " + each.createdMicros() + " "
                        + each.updatedMicros()));
        for (Account account : accounts(model)) {
            lines.add(account.id() + " " + account.kyc() + " " + account.isKilled() + " " + account.isClosed());
            lines.add("margin " + model.loans().status(account.id()));
            lines.add(account.name() + " of " + account.firm() + " "
                    + model.firms().unallocated(account));
            if (account.isFirm()) {
                model.firms().get(account.id()).allocationsBefore(Long.MAX_VALUE).stream()
                        .filter(allocation -> allocation.state() == AllocationState.PENDING)
                        .forEach(allocation -> lines.add(allocation.toString()));
            }
            model.assets()
                    .forEach(asset -> lines.add(account.balance(asset).available() + " "
                            + account.balance(asset).held() + " " + asset.symbol()));
            account.openOrders(0).forEach(order -> lines.add(order(order)));
            model.instruments()
                    .forEach(instrument -> lines.add("open "
                            + account.position(instrument).openBuy() + " "
                            + account.position(instrument).openSell() + " holds "
                            + account.position(instrument).lots() + " at " + instrument.lastPrice()));
        }
        return lines;
    }

    /** The events after a sequence. */
    static List<String> eventsAfter(ReadModel model, long number) {
        List<String> lines = new ArrayList<>();
        for (Account account : accounts(model)) {
            EventRing<AccountEvent> events = account.events();
            for (int position = events.firstAfter(number); position < events.size(); position++) {
                AccountEvent event = events.get(position);
                String text = event.toString();
                // The order is compared by its id, because it has no text.
                lines.add(text.replaceFirst(
                        "order=[^,\\]]*", "order=" + event.order().id()));
            }
        }
        return lines;
    }

    private static String order(Order order) {
        return order.id() + " " + order.clientOrderId() + " " + order.account() + " "
                + order.instrument().id() + " " + order.side() + " " + order.price() + " " + order.remaining() + " "
                + order.filled() + " " + order.held + " " + order.isSuspended() + " "
                + order.terms().get(OrderField.DISPLAY_QUANTITY) + " "
                + order.terms().get(OrderField.EXPIRE_TIME) + " "
                + order.placed().get(OrderField.POST_ONLY) + " "
                + order.timeInForce() + " " + order.placed().parentId() + " "
                + order.terms().takeProfitPrice() + " " + order.terms().stopLossPrice()
                + (order.isTriggered()
                        ? " 0 0"
                        : " " + order.stopPrice() + " " + order.stopLimitPrice(order.stopPrice()));
    }

    private static List<Account> accounts(ReadModel model) {
        List<Account> accounts = new ArrayList<>();
        for (int id = 1; id <= model.highestAccount(); id++) {
            model.account(id).ifPresent(accounts::add);
        }
        for (Firm firm : model.firms().all()) {
            accounts.add(firm.whole);
            accounts.addAll(firm.accounts().values());
        }
        return accounts;
    }
}
