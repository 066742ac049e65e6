package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.model.BalanceEvent.Amounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client can keep its balances from the events alone. */
class BalanceEventsTest {
    private static final ReadModel.Bounds WIDE = new ReadModel.Bounds(100_000, 100_000);
    private static final ReadModel.Bounds NARROW = new ReadModel.Bounds(40, 200);

    private final TradedExchange exchange = new TradedExchange(7);

    @Test
    void afterEachCommandTheEventsGiveTheBalancesOfTheCore() {
        ReadModel model = new ReadModel(WIDE, event -> {});
        Map<List<Integer>, Amounts> kept = new HashMap<>();
        for (int command = 0; command < 1_500; command++) {
            int before = exchange.outputs.size();
            exchange.trade(1);
            exchange.apply(model, before);
            for (Account account : List.copyOf(model.accounts())) {
                events(account, before)
                        .forEach(event -> event.balances()
                                .forEach(amounts -> kept.put(
                                        List.of(event.account(), amounts.asset().id()), amounts)));
            }
            kept.forEach((key, amounts) -> assertThat(amounts)
                    .isEqualTo(new Amounts(
                            amounts.asset(),
                            exchange.core.view().available(key.get(0), key.get(1)),
                            exchange.core.view().held(key.get(0), key.get(1)))));
        }

        assertThat(kept).hasSize(8 * 3);
        assertThat(events(model.accountOf(3), 0)).flatMap(BalanceEvent::margin).isNotEmpty();
    }

    @Test
    void aSmallHistoryHasAllEventsAfterWhatItHasForgottenAlsoAfterARestart() {
        exchange.trade(1_000);
        ReadModel wide = exchange.apply(new ReadModel(WIDE, event -> {}), 0);
        ReadModel narrow = ModelSnapshotTest.load(
                ModelSnapshotTest.save(exchange.apply(new ReadModel(NARROW, event -> {}), 0)), NARROW);

        int stored = 0;
        for (Account account : List.copyOf(narrow.accounts())) {
            long after = account.forgotten(true);
            assertThat(events(account, after)).isEqualTo(events(wide.accountOf(account.id()), after));
            stored += account.isFirm() ? 0 : account.balanceEvents.size();
        }
        assertThat(stored).isEqualTo(NARROW.events() / 4);
    }

    private static List<BalanceEvent> events(Account account, long after) {
        List<BalanceEvent> events = new ArrayList<>();
        for (EventCursor cursor = new EventCursor(account, after, true); cursor.hasNext(); ) {
            BalanceEvent event = cursor.next().ofBalances();
            if (event != null) {
                events.add(event);
            }
        }
        return events;
    }
}
