package dev.bourse.gateway.model;

import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The firms of the model, their unallocated trades, all pending allocations and the latest others. Not thread-safe. */
public final class FirmDirectory {
    final BlockTrades unallocated = new BlockTrades();
    private final ReadModel model;

    private final Map<Integer, Firm> firms = new TreeMap<>();
    private final Map<Long, Allocation> pending = new TreeMap<>();
    private final Map<Long, Allocation> ended = new HashMap<>();
    private final FairHistory<Allocation> history;

    private final Map<Reference, Allocation> byReference = new HashMap<>();

    private record Reference(int account, String text) {}

    private record Named(int id, String name, int maxAccounts) {}

    private record Member(int id, String name, boolean block) {}

    FirmDirectory(ReadModel model, int maxEnded) {
        this.model = model;
        history = new FairHistory<>(maxEnded, allocation -> firmOf(allocation.account()));
    }

    /** All firms by number. */
    public Collection<Firm> all() {
        return Collections.unmodifiableCollection(firms.values());
    }

    /** The firm with the given number. Fails with {@code unknown-firm} if there is none. */
    public Firm get(int id) {
        Firm firm = firms.get(id);
        if (firm == null) {
            throw Problem.of(ErrorCode.UNKNOWN_FIRM, "Firm " + id + " does not exist")
                    .field("firm");
        }
        return firm;
    }

    /** Returns the firm with this number, or the firm of the account with this number, or 0 if there is none. */
    public int firmOf(int number) {
        Account account = model.accounts.get(number);
        if (account == null) {
            return 0;
        }
        return account.isFirm ? number : account.firm();
    }

    /** The allocation with the given id, if it is stored. */
    public Optional<Allocation> allocation(long id) {
        return Optional.ofNullable(pending.getOrDefault(id, ended.get(id)));
    }

    /** The allocation with a block account's reference, if it is stored. */
    public Optional<Allocation> allocation(int account, String reference) {
        return Optional.ofNullable(byReference.get(new Reference(account, reference)));
    }

    /** The trades that a block account has not allocated yet. */
    public List<Allocation.Portion> unallocated(Account account) {
        return model.instruments.keySet().stream()
                .flatMap(instrument -> Stream.of(true, false).map(buy -> {
                    long key = BlockTrades.key(account.id(), instrument, buy);
                    return new Allocation.Portion(
                            instrument, buy, unallocated.lots(key), unallocated.value(key), unallocated.fee(key));
                }))
                .filter(portion -> portion.lots() > 0)
                .toList();
    }

    void set(int id, String name, int maxAccounts) {
        Firm firm = firms.computeIfAbsent(id, added -> new Firm(model.accountOf(id)));
        firm.whole.isFirm = true;
        firm.whole.name = name;
        firm.maxAccounts = maxAccounts;
    }

    void join(int id, int firmId, String name, boolean block) {
        Firm firm = get(firmId);
        Account account = model.accountOf(id);
        account.firm = firm.whole;
        account.name = name;
        account.block = block;
        firm.accounts.put(id, account);
        firm.byName.put(name, account);
    }

    /**
     * Holds or releases the shares or money that the block account has to deliver. The outputs that follow a booking
     * transfer them.
     */
    void changed(Allocation allocation, ListedInstrument instrument) {
        Allocation.Portion portion = allocation.portion();
        int sign = allocation.state() == AllocationState.PENDING ? -1 : 1;
        long delivery = portion.buy() ? instrument.baseUnits(portion.lots()) : portion.value() - portion.fee();
        model.accountOf(allocation.account())
                .balanceOf(portion.buy() ? instrument.base() : instrument.quote())
                .hold(-sign * delivery);
        if (!model.isFull()) {
            return;
        }
        int owner = allocation.state() == AllocationState.BOOKED ? allocation.receiver() : allocation.account();
        if (model.accountOf(owner).block) {
            unallocated.add(
                    BlockTrades.key(owner, instrument.id(), portion.buy()),
                    sign * portion.lots(),
                    sign * portion.value(),
                    sign * portion.fee());
        }
        store(allocation);
    }

    void store(Allocation allocation) {
        pending.remove(allocation.id());
        (allocation.state() == AllocationState.PENDING ? pending : ended).put(allocation.id(), allocation);
        byReference.put(new Reference(allocation.account(), allocation.reference()), allocation);
        parties(allocation).forEach(firm -> firm.allocations.put(allocation.id(), allocation));
        Allocation oldest = allocation.state() == AllocationState.PENDING ? null : history.add(allocation);
        if (oldest != null) {
            ended.remove(oldest.id());
            byReference.remove(new Reference(oldest.account(), oldest.reference()), oldest);
            parties(oldest).forEach(firm -> firm.allocations.remove(oldest.id()));
        }
    }

    private List<Firm> parties(Allocation allocation) {
        return List.of(get(firmOf(allocation.account())), get(firmOf(allocation.receiver())));
    }

    void transfer(Snapshot snapshot) {
        snapshot.objects(
                "firms",
                firms.values(),
                Named.class,
                firm -> new Named(firm.id(), firm.name(), firm.maxAccounts),
                firm -> {
                    set(firm.id(), firm.name(), firm.maxAccounts());
                    return get(firm.id());
                },
                firm -> snapshot.values(
                        "accounts of a firm",
                        firm.accounts.values().stream()
                                .map(account -> new Member(account.id(), account.name, account.block))
                                .toList(),
                        Member.class,
                        member -> join(member.id(), firm.id(), member.name(), member.block())));
    }

    void transferAllocations(Snapshot snapshot) {
        unallocated.transfer(snapshot);
        snapshot.values(
                "allocations",
                Stream.concat(history.list().stream(), pending.values().stream())
                        .toList(),
                Allocation.class,
                this::store);
    }
}
