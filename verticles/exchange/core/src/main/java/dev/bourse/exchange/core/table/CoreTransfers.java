package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.exchange.state.ExchangeTransfer;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.agrona.collections.Long2LongHashMap;

/**
 * All open transfers and the latest ones, by the references that accounts chose. A repeated transfer is detected, and
 * also a different transfer with the same reference. Not thread-safe.
 */
public final class CoreTransfers {
    private static final int AMOUNT = ClientId.WORDS;
    /** The asset, then one byte for the type, then one byte for the state. */
    private static final int TERMS = AMOUNT + 1;

    private static final int ID = AMOUNT + 2;
    private static final int CORRECTED_ID = AMOUNT + 3;
    private static final int REQUEST_TIME = AMOUNT + 4;
    private static final int CHANGE_TIME = AMOUNT + 5;
    private static final int DESTINATION_ID = AMOUNT + 6;
    /** The cost, then one bit that says whether the amount is counted. */
    private static final int COST = AMOUNT + 7;

    /** For a paid transfer that is no correction: its amount with all corrections, in present shares. */
    private static final int STANDING = AMOUNT + 8;
    /** For a correction: the entry of the first transfer, with which its chain of corrections began. */
    private static final int FIRST_ENTRY = AMOUNT + 9;

    private static final int MORE_WORDS = 10;

    private static final int ASSET_SHIFT = 2 * Byte.SIZE;
    private static final int BYTE = 0xFF;

    private final ClientIds references;
    private final int maxOpen;
    /** By asset: the sum of the open withdrawals. */
    private final Long2LongHashMap leaving = new Long2LongHashMap(-1);

    private int openWithdrawals;
    private boolean frozen;

    /**
     * Creates an empty table.
     *
     * @param kept minimum number of latest transfers, and number of open ones in each direction that all accounts share
     */
    public CoreTransfers(OutputNumbering numbering, Ledger ledger, int kept) {
        Retention retention =
                new Retention(numbering, ledger, Ledger.TRANSFER_REFERENCES, Retention.MINUTE, Retention.LATEST);
        references = ClientIds.ofReferences(numbering, retention, MORE_WORDS, kept);
        maxOpen = kept;
    }

    /** Returns whether the room that all accounts share is not used up. Each direction has its own. */
    public boolean hasRoom(TransferType type) {
        return (type == TransferType.WITHDRAWAL ? openWithdrawals : references.open() - openWithdrawals) < maxOpen;
    }

    /** Returns the sum of the open withdrawals of an asset. */
    public long leaving(int assetId) {
        return leaving.getOrDefault(assetId, 0);
    }

    /** Returns whether the withdrawals of the whole market are frozen. */
    public boolean isFrozen() {
        return frozen;
    }

    /** Freezes or releases the withdrawals of the whole market. */
    public void setFrozen(boolean freeze) {
        frozen = freeze;
    }

    /** Returns whether a new reference of the account at this address can be remembered. */
    public boolean canRemember(int account) {
        return references.admits(account, Retention.REFERENCES_PER_MINUTE);
    }

    /** Returns why a transfer with this reference is rejected, or NULL_VAL if it is new. */
    public RejectReason checkNew(ClientId reference, CoreTransfer transfer) {
        if (!reference.isText()) {
            return RejectReason.INVALID_REFERENCE;
        }
        int entry = references.find(reference);
        if (entry == ClientIds.NONE) {
            return RejectReason.NULL_VAL;
        }
        boolean same = references.word(entry, AMOUNT) == transfer.amount
                && references.word(entry, TERMS) >>> Byte.SIZE == terms(transfer) >>> Byte.SIZE
                && references.word(entry, CORRECTED_ID) == transfer.correctedId
                && references.word(entry, DESTINATION_ID) == transfer.destinationId
                && references.word(entry, COST) >>> 1 == transfer.cost;
        return same ? RejectReason.TRANSFER_REPEATED : RejectReason.DUPLICATE_REFERENCE;
    }

    /** Adds a transfer. The caller must have called {@link #checkNew} just before. */
    public void add(ClientId reference, CoreTransfer transfer) {
        int entry = transfer.isOpen() ? references.add(reference, 0) : references.add(reference);
        references.setWord(entry, AMOUNT, transfer.amount);
        references.setWord(entry, TERMS, terms(transfer));
        references.setWord(entry, STANDING, transfer.amount);
        references.setWord(entry, FIRST_ENTRY, entry);
        references.setWord(entry, ID, transfer.id);
        references.setWord(entry, CORRECTED_ID, transfer.correctedId);
        references.setWord(entry, REQUEST_TIME, transfer.requestTime);
        references.setWord(entry, CHANGE_TIME, transfer.changeTime);
        references.setWord(entry, DESTINATION_ID, transfer.destinationId);
        references.setWord(entry, COST, (transfer.cost << 1) | (transfer.counted ? 1 : 0));
        if (transfer.isOpen() && transfer.type == TransferType.WITHDRAWAL) {
            openWithdrawals++;
            addLeaving(transfer, transfer.amount);
        }
    }

    /** Reads the transfer with this reference and id. Returns false if there is none. */
    public boolean find(ClientId reference, long id, CoreTransfer into) {
        int entry = references.find(reference);
        if (entry == ClientIds.NONE || references.word(entry, ID) != id) {
            return false;
        }
        read(entry, into);
        return true;
    }

    /** Stores the new state of a transfer that was found with this reference. */
    public void update(ClientId reference, CoreTransfer transfer) {
        int entry = references.find(reference);
        if (transfer.type == TransferType.WITHDRAWAL) {
            addLeaving(transfer, (transfer.isOpen() ? transfer.amount : 0) - references.word(entry, AMOUNT));
        }
        references.setWord(entry, AMOUNT, transfer.amount);
        references.setWord(entry, STANDING, transfer.amount);
        references.setWord(entry, COST, (transfer.cost << 1) | (transfer.counted ? 1 : 0));
        references.setWord(entry, TERMS, terms(transfer));
        references.setWord(entry, CHANGE_TIME, transfer.changeTime);
        if (!transfer.isOpen()) {
            references.close(entry);
            openWithdrawals -= transfer.type == TransferType.WITHDRAWAL ? 1 : 0;
        }
    }

    /**
     * Returns the entry of the transfer that a known one corrects, also through other corrections, or its own entry if
     * it is no correction. Returns {@link ClientIds#NONE} if that transfer is forgotten.
     */
    public int first(ClientId reference) {
        return first(references.find(reference));
    }

    /** Returns the highest amount of a correction of this type to a {@link #first} transfer. */
    public long reversible(int first, TransferType type) {
        return type == type(first) ? Long.MAX_VALUE : references.word(first, STANDING);
    }

    /** Counts a correction that was just added for its {@link #first} transfer. */
    public void addCorrection(ClientId reference, int first) {
        addCorrection(references.find(reference), first);
    }

    /** Converts what stands of the paid transfers of an asset into the shares after a split. */
    public void split(int assetId, LongUnaryOperator quantities) {
        CoreTransfer transfer = new CoreTransfer();
        for (int entry = 0; entry < end(); entry++) {
            read(entry, transfer);
            if (transfer.state == TransferState.PAID && transfer.assetId == assetId) {
                references.setWord(entry, STANDING, quantities.applyAsLong(references.word(entry, STANDING)));
            }
        }
    }

    /** The entry of a forgotten transfer belongs to a later one. */
    private int first(int entry) {
        int first = (int) references.word(entry, FIRST_ENTRY);
        boolean known =
                references.word(first, CORRECTED_ID) == 0 && references.word(first, ID) <= references.word(entry, ID);
        return known ? first : ClientIds.NONE;
    }

    private void addCorrection(int entry, int first) {
        long amount = references.word(entry, AMOUNT);
        long standing = references.word(first, STANDING);
        long change = type(entry) == type(first) ? Math.min(amount, Money.MAX - standing) : -Math.min(amount, standing);
        references.setWord(first, STANDING, standing + change);
        references.setWord(entry, FIRST_ENTRY, first);
    }

    private TransferType type(int entry) {
        return TransferType.get((short) ((references.word(entry, TERMS) >>> Byte.SIZE) & BYTE));
    }

    /** Returns the references of the open transfers that match a filter, by their ids. Reads all, and allocates. */
    public SortedMap<Long, ClientId> open(BiPredicate<Integer, CoreTransfer> ofAccountId) {
        SortedMap<Long, ClientId> open = new TreeMap<>();
        CoreTransfer transfer = new CoreTransfer();
        for (int entry = 0; entry < end(); entry++) {
            int accountId = read(entry, transfer);
            if (transfer.isOpen() && ofAccountId.test(accountId, transfer)) {
                references.copyTo(entry, open.computeIfAbsent(transfer.id, id -> new ClientId()));
            }
        }
        return open;
    }

    /** Returns all transfers of the table, sorted by id. Allocates. */
    public List<ExchangeTransfer> list() {
        CoreTransfer transfer = new CoreTransfer();
        return IntStream.range(0, references.end())
                .mapToObj(entry -> {
                    read(entry, transfer);
                    return new ExchangeTransfer(
                            transfer.id,
                            references.account(entry),
                            references.text(entry),
                            transfer.type,
                            transfer.assetId,
                            transfer.amount,
                            transfer.correctedId,
                            transfer.destinationId,
                            transfer.cost,
                            transfer.state,
                            transfer.requestTime,
                            transfer.changeTime);
                })
                .sorted(Comparator.comparingLong(ExchangeTransfer::id))
                .toList();
    }

    /** Saves or loads all entries, and whether withdrawals are frozen. */
    public void transfer(Snapshot snapshot) {
        references.transfer(snapshot);
        openWithdrawals = snapshot.integer("open withdrawals", openWithdrawals, 0, Integer.MAX_VALUE);
        frozen = snapshot.flag("withdrawals frozen", frozen);
        if (snapshot.isLoading()) {
            leaving.clear();
            CoreTransfer transfer = new CoreTransfer();
            for (int entry = 0; entry < end(); entry++) {
                read(entry, transfer);
                if (transfer.isOpen() && transfer.type == TransferType.WITHDRAWAL) {
                    addLeaving(transfer, transfer.amount);
                }
            }
        }
    }

    /** Returns the number of entries. */
    public int end() {
        return references.end();
    }

    /** Reads an entry, and returns the number of its account. */
    public int read(int entry, CoreTransfer into) {
        long terms = references.word(entry, TERMS);
        into.id = references.word(entry, ID);
        into.type = type(entry);
        into.assetId = (int) (terms >>> ASSET_SHIFT);
        into.amount = references.word(entry, AMOUNT);
        into.correctedId = references.word(entry, CORRECTED_ID);
        into.destinationId = references.word(entry, DESTINATION_ID);
        into.cost = references.word(entry, COST) >>> 1;
        into.counted = (references.word(entry, COST) & 1) != 0;
        into.state = TransferState.get((short) (terms & BYTE));
        into.requestTime = references.word(entry, REQUEST_TIME);
        into.changeTime = references.word(entry, CHANGE_TIME);
        return references.account(entry);
    }

    private void addLeaving(CoreTransfer withdrawal, long amount) {
        leaving.put(withdrawal.assetId, leaving(withdrawal.assetId) + amount);
    }

    private static long terms(CoreTransfer transfer) {
        return ((long) transfer.assetId << ASSET_SHIFT) | (transfer.type.value() << Byte.SIZE) | transfer.state.value();
    }
}
