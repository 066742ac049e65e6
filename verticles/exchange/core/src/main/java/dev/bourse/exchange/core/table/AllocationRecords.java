package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.exchange.state.Allocation;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * All pending allocations and the latest finished ones, by the references that block accounts chose. Not thread-safe.
 */
public final class AllocationRecords {
    private static final int ID = ClientId.WORDS;
    private static final int ADDRESSEE = ID + 1;
    private static final int RECEIVER = ID + 2;
    private static final int INSTRUMENT = ID + 3;
    private static final int BUY = ID + 4;
    private static final int LOTS = ID + 5;
    private static final int VALUE = ID + 6;
    private static final int FEE = ID + 7;
    private static final int STATE = ID + 8;

    private final ClientIds references;
    private final Ledger ledger;
    private final int maxPending;

    /** @param kept how many allocations are remembered beyond the required ones, and how many may be pending */
    public AllocationRecords(OutputNumbering numbering, Ledger ledger, int kept) {
        this.ledger = ledger;
        Retention retention = new Retention(numbering, ledger, Ledger.ALLOCATION_REFERENCES, Retention.MINUTE, 0);
        references = ClientIds.ofReferences(numbering, retention, STATE - ID + 1, kept);
        maxPending = kept;
    }

    /** Returns whether a new reference of the account at this address can be remembered. */
    public boolean canRemember(int account) {
        return references.admits(account, Retention.REFERENCES_PER_MINUTE);
    }

    /** Returns why the account at this address cannot have another pending allocation, or NULL_VAL. */
    public RejectReason checkRoom(int account) {
        long held = ledger.get(ledger.holder(account) + Ledger.ALLOCATIONS);
        return Shares.check(held, references.open(), maxPending, Shares.OF_FIRM);
    }

    /** Reads the allocation with this reference. Returns false if there is none. */
    public boolean find(ClientId reference, AllocationRecord into) {
        int entry = references.find(reference);
        if (entry != ClientIds.NONE) {
            read(entry, into);
        }
        return entry != ClientIds.NONE;
    }

    /** Adds a pending allocation, or stores its end. */
    public void put(ClientId reference, AllocationRecord allocation) {
        int entry = references.find(reference);
        ledger.add(
                ledger.holder(ledger.account(reference.account())) + Ledger.ALLOCATIONS,
                entry == ClientIds.NONE ? 1 : -1);
        if (entry == ClientIds.NONE) {
            entry = references.add(reference, 0);
        } else {
            references.close(entry);
        }
        references.setWord(entry, ID, allocation.id);
        references.setWord(entry, ADDRESSEE, allocation.addresseeId);
        references.setWord(entry, RECEIVER, allocation.receiverId);
        references.setWord(entry, INSTRUMENT, allocation.instrumentId);
        references.setWord(entry, BUY, allocation.buy ? 1 : 0);
        references.setWord(entry, LOTS, allocation.lots);
        references.setWord(entry, VALUE, allocation.value);
        references.setWord(entry, FEE, allocation.fee);
        references.setWord(entry, STATE, allocation.state.value());
    }

    /** Returns the references of the pending allocations by their ids. Allocates. */
    public SortedMap<Long, ClientId> pending() {
        SortedMap<Long, ClientId> pending = new TreeMap<>();
        for (int entry = 0; entry < end(); entry++) {
            if (references.word(entry, STATE) == AllocationState.PENDING.value()) {
                references.copyTo(entry, pending.computeIfAbsent(references.word(entry, ID), id -> new ClientId()));
            }
        }
        return pending;
    }

    /** Returns all allocations of the table, sorted by id. Allocates. */
    public List<Allocation> list() {
        AllocationRecord found = new AllocationRecord();
        return IntStream.range(0, references.end())
                .mapToObj(entry -> {
                    read(entry, found);
                    return new Allocation(
                            found.id,
                            references.text(entry),
                            found.accountId,
                            found.receiverId,
                            new Allocation.Portion(found.instrumentId, found.buy, found.lots, found.value, found.fee),
                            found.state);
                })
                .sorted(Comparator.comparingLong(Allocation::id))
                .toList();
    }

    /** Saves or loads all entries. */
    public void transfer(Snapshot snapshot) {
        references.transfer(snapshot);
    }

    /** Returns the number of entries. */
    public int end() {
        return references.end();
    }

    /** Reads an entry below {@link #end}. */
    public void read(int entry, AllocationRecord into) {
        into.accountId = references.account(entry);
        into.id = references.word(entry, ID);
        into.addresseeId = (int) references.word(entry, ADDRESSEE);
        into.receiverId = (int) references.word(entry, RECEIVER);
        into.instrumentId = (int) references.word(entry, INSTRUMENT);
        into.buy = references.word(entry, BUY) != 0;
        into.lots = references.word(entry, LOTS);
        into.value = references.word(entry, VALUE);
        into.fee = references.word(entry, FEE);
        into.state = AllocationState.get((short) references.word(entry, STATE));
    }
}
