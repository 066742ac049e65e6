package dev.bourse.gateway.model;

import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.ByteSnapshot;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The balances, open orders and recently ended orders of some members after one output. The full model saves them, and
 * a {@link MemberLoad} reads them.
 */
public final class MemberState {
    /** A member's ended orders are included if they are among this many of its latest orders or events. */
    static final int RECENT = 10_000;

    private static final String WHAT = "the state of members";

    final Head head;
    private final ReadModel model;
    private final ByteSnapshot snapshot;
    private int accountsLeft;
    private int ordersLeft;

    /**
     * @param members those that are included
     * @param horizons for each of them, the output up to which its ended orders may be missing
     */
    record Head(
            long sequence, Timelines timelines, List<Integer> members, List<Long> horizons, int accounts, int orders) {}

    MemberState(ReadModel model, byte[] saved) {
        this.model = model;
        snapshot = begin(model, ByteSnapshot.loading(saved, ByteOrder.LITTLE_ENDIAN));
        head = snapshot.value(WHAT, Head.class, null);
        accountsLeft = head.accounts();
        ordersLeft = head.orders();
    }

    /** Saves the first of the wanted members, and further ones while the result is small. */
    public static byte[] save(ReadModel full, List<Integer> wanted) {
        List<Integer> members = new ArrayList<>();
        List<Long> horizons = new ArrayList<>();
        List<Account> accounts = new ArrayList<>();
        List<Order> orders = new ArrayList<>();
        for (Iterator<Integer> next = wanted.iterator(); next.hasNext() && orders.size() < RECENT; ) {
            members.add(next.next());
            accounts.addAll(accountsOf(full, members.getLast()));
            Optional<Account> member = full.account(members.getLast());
            member.map(MemberState::ordersOf).ifPresent(orders::addAll);
            horizons.add(member.map(MemberState::horizonOf).orElse(0L));
        }
        ByteSnapshot snapshot = begin(full, ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN));
        snapshot.value(WHAT, new Head(full.applied, full.timelines, members, horizons, accounts.size(), orders.size()));
        for (Account account : accounts) {
            snapshot.integer("account", account.id());
            account.transferMemberState(snapshot);
        }
        for (Order order : orders) {
            snapshot.value("order", order.placement());
            order.transfer(snapshot);
        }
        return snapshot.toByteArray();
    }

    /** Adds the next account or order to the member model. Returns false if none is left. */
    boolean loadNext() {
        if (accountsLeft > 0) {
            accountsLeft--;
            Account account = model.accountOf(snapshot.integer("account", 0));
            account.transferMemberState(snapshot);
            long horizon = head.horizons().get(head.members().indexOf(account.holder()));
            account.forgotten = Math.max(account.forgotten, horizon);
            return true;
        }
        if (ordersLeft == 0) {
            return false;
        }
        ordersLeft--;
        Order order = snapshot.value("order", Order.Placement.class, null).order();
        order.transfer(snapshot);
        model.history.add(order);
        if (order.status != Order.Status.NEW) {
            model.history.end(order);
        }
        return true;
    }

    /** A member itself, and its accounts if it is a firm. */
    static List<Account> accountsOf(ReadModel model, int member) {
        List<Account> accounts = new ArrayList<>();
        model.account(member).ifPresent(account -> {
            accounts.add(account);
            if (account.isFirm) {
                accounts.addAll(model.firms.get(member).accounts.values());
            }
        });
        return accounts;
    }

    /** Sorted by ID, so that the latest order with a client order ID is loaded last. */
    private static List<Order> ordersOf(Account member) {
        OrderHistory history = member.model.history;
        EventRing<AccountEvent> events = member.events;
        LongStream open = member.openOrders(0).stream().mapToLong(Order::id);
        LongStream latest = member.orders.after(member.orders.before(RECENT));
        LongStream changed = IntStream.range(Math.max(0, events.size() - RECENT), events.size())
                .mapToLong(position -> history.orderRows.id(history.eventRows.orderRow(events.row(position))));
        return LongStream.concat(open, LongStream.concat(latest, changed))
                .sorted()
                .distinct()
                .mapToObj(member::order)
                .flatMap(Optional::stream)
                .toList();
    }

    private static long horizonOf(Account member) {
        int omitted = member.events.size() - RECENT;
        return member.orders.size() > RECENT && omitted > 0 ? member.events.sequence(omitted - 1) : 0;
    }

    private static ByteSnapshot begin(ReadModel model, ByteSnapshot snapshot) {
        snapshot.version(WHAT, model.version);
        snapshot.storeAsNumber(ListedInstrument.class, ListedInstrument::id, id -> model.instruments.get((int) id));
        return snapshot;
    }
}
