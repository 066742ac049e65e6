package dev.bourse.gateway.model;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;

/** The newest events of the exchange, by account and by firm. Not thread-safe. */
final class EventStore {

    final ArrayDeque<AccountEvent> all = new ArrayDeque<>();
    private final Map<Integer, FirmHistory> firms = new HashMap<>();
    private final Int2ObjectHashMap<Account> accounts;
    private final int capacity;

    private static final class FirmHistory implements EventHistory {
        private final EventRing events = new EventRing();
        private long forgotten;

        @Override
        public EventRing events() {
            return events;
        }

        @Override
        public long forgotten() {
            return forgotten;
        }
    }

    EventStore(Int2ObjectHashMap<Account> accounts, int capacity) {
        this.accounts = accounts;
        this.capacity = capacity;
    }

    EventHistory ofFirm(int firm) {
        return firms.computeIfAbsent(firm, this::begin);
    }

    void add(AccountEvent event) {
        Account account = owner(event);
        all.add(event);
        account.events.add(event);
        if (account.firm() != 0) {
            ofFirm(account.firm()).events().add(event);
        }
        if (all.size() > capacity) {
            forget(all.remove());
        }
    }

    /** The oldest event of all accounts is also the oldest of its account, and of its firm if it had one then. */
    private void forget(AccountEvent oldest) {
        Account owner = owner(oldest);
        owner.events.removeFirst();
        owner.forgotten = oldest.sequence();
        FirmHistory firm = firms.get(owner.firm());
        if (firm != null && firm.events.size() > 0 && firm.events.get(0).sequence() == oldest.sequence()) {
            firm.events.removeFirst();
            firm.forgotten = oldest.sequence();
        }
    }

    private FirmHistory begin(int firm) {
        FirmHistory history = new FirmHistory();
        accounts.forEachInt((id, account) -> {
            if (account.firm() == firm) {
                history.forgotten = Math.max(history.forgotten, account.forgotten);
            }
        });
        return history;
    }

    private Account owner(AccountEvent event) {
        return Objects.requireNonNull(accounts.get(event.order().account));
    }
}
