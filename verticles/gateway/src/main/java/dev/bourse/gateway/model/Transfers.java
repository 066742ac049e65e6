package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.state.ExchangeTransfer;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** All open transfers, the newest of the others, and the amounts that need no approval. Not thread-safe. */
public final class Transfers {
    private final Map<Integer, Asset> assets;
    private final int maxClosed;
    private final TreeMap<Long, Transfer> all = new TreeMap<>();
    private final TreeMap<Integer, TreeMap<Long, Transfer>> byAccount = new TreeMap<>();
    /** The ids of the transfers that are paid or refused. */
    private final TreeSet<Long> closed = new TreeSet<>();

    private final TreeMap<Integer, Long> approvalLimits = new TreeMap<>();

    /**
     * @param assets all assets by number
     * @param maxClosed maximum number of transfers that are paid or refused
     */
    Transfers(Map<Integer, Asset> assets, int maxClosed) {
        this.assets = assets;
        this.maxClosed = maxClosed;
    }

    /** The transfer with the given id, if it is stored. */
    public Optional<Transfer> find(long id) {
        return Optional.ofNullable(all.get(id));
    }

    /** The newest transfer of an account with the given reference, if it is stored. */
    public Optional<Transfer> find(int account, String reference) {
        return before(account, Long.MAX_VALUE).stream()
                .filter(transfer -> transfer.reference().equals(reference))
                .findFirst();
    }

    /** The transfers of all accounts with an id below the given one, newest first. */
    public Collection<Transfer> before(long id) {
        return newestFirst(all, id);
    }

    /** The transfers of an account with an id below the given one, newest first. */
    public Collection<Transfer> before(int account, long id) {
        return newestFirst(byAccount.getOrDefault(account, new TreeMap<>()), id);
    }

    /** The amount up to which transfers of an asset need no approval, in smallest units. */
    public long approvalLimit(Asset asset) {
        return approvalLimits.getOrDefault(asset.id(), 0L);
    }

    void setApprovalLimit(int asset, long amount) {
        approvalLimits.put(asset, amount);
    }

    void apply(TransferChangedDecoder event) {
        Transfer transfer = all.get(event.transferId());
        if (transfer == null) {
            transfer = new Transfer(
                    event.transferId(),
                    event.accountId(),
                    event.reference(),
                    new Transfer.Terms(
                            event.transferType(), asset(event.assetId()), event.amount(), event.correctedId()),
                    event.state(),
                    event.requestTime());
            add(transfer);
        }
        transfer.state = event.state();
        transfer.updatedMicros = event.timestamp();
        transfer.reason = event.reason();
        close(transfer);
    }

    void seed(ExchangeTransfer state) {
        Transfer transfer = new Transfer(
                state.id(),
                state.account(),
                state.reference(),
                new Transfer.Terms(state.type(), asset(state.asset()), state.amount(), state.correctedId()),
                state.state(),
                state.requestTime());
        transfer.updatedMicros = state.changeTime();
        add(transfer);
        close(transfer);
    }

    void transfer(Snapshot snapshot) {
        snapshot.values("approval limits", approvalLimits, int.class, long.class);
        snapshot.objects("transfers", all.values(), Saved.class, Saved::of, Saved::transfer, transfer -> {
            transfer.updatedMicros = snapshot.number("time of the change", transfer.updatedMicros);
            transfer.reason = snapshot.text("reason", transfer.reason);
            if (snapshot.isLoading()) {
                add(transfer);
                close(transfer);
            }
        });
    }

    private record Saved(
            long id, int account, String reference, Transfer.Terms terms, TransferState state, long createdMicros) {
        static Saved of(Transfer of) {
            return new Saved(of.id(), of.account(), of.reference(), of.terms(), of.state, of.createdMicros());
        }

        Transfer transfer() {
            return new Transfer(id, account, reference, terms, state, createdMicros);
        }
    }

    private void add(Transfer transfer) {
        all.put(transfer.id(), transfer);
        byAccount.computeIfAbsent(transfer.account(), added -> new TreeMap<>()).put(transfer.id(), transfer);
    }

    /** Counts a transfer that is paid or refused. If there are too many of them, deletes the oldest. */
    private void close(Transfer transfer) {
        if (transfer.isOpen()) {
            return;
        }
        closed.add(transfer.id());
        if (closed.size() > maxClosed) {
            Transfer oldest = Objects.requireNonNull(all.remove(closed.removeFirst()));
            byAccount.computeIfPresent(oldest.account(), (account, transfers) -> {
                transfers.remove(oldest.id());
                return transfers.isEmpty() ? null : transfers;
            });
        }
    }

    private static Collection<Transfer> newestFirst(NavigableMap<Long, Transfer> transfers, long before) {
        return Collections.unmodifiableCollection(
                transfers.headMap(before, false).descendingMap().values());
    }

    private Asset asset(int id) {
        return Objects.requireNonNull(assets.get(id), "a transfer refers to an unknown asset");
    }
}
