package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.TransferChangedDecoder;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.state.ExchangeTransfer;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** All open transfers, the newest of the others, and the amounts that need no approval. Not thread-safe. */
public final class Transfers {
    private final Map<Integer, Asset> assets;
    private final Function<Asset, Optional<ListedInstrument>> instrumentOf;

    private final TreeMap<Long, Transfer> all = new TreeMap<>();
    private final TreeMap<Integer, TreeMap<Long, Transfer>> byAccount = new TreeMap<>();
    /** The transfers that have a final state. */
    private final FairHistory<Transfer> closed;

    /** The ids of the transfers that are approved or sent. */
    private final TreeSet<Long> payments = new TreeSet<>();

    /** The ids of the transfers that wait for an operator. */
    private final TreeSet<Long> requests = new TreeSet<>();

    private final TreeMap<Integer, Long> approvalLimits = new TreeMap<>();
    private boolean marketFrozen;

    /**
     * @param assets all assets by number
     * @param instrumentOf finds the instrument in whose quote asset the cost of an asset is expressed
     * @param closed for the transfers that have a final state
     */
    Transfers(
            Map<Integer, Asset> assets,
            Function<Asset, Optional<ListedInstrument>> instrumentOf,
            FairHistory<Transfer> closed) {
        this.instrumentOf = instrumentOf;
        this.assets = assets;
        this.closed = closed;
    }

    /** The transfer with the given id, if it is stored. */
    public Optional<Transfer> find(long id) {
        return Optional.ofNullable(all.get(id));
    }

    /** The transfer with an id. Fails with status 404 if it is not stored. */
    public Transfer get(long id) {
        return find(id).orElseThrow(() -> unknown(id));
    }

    /** The error for a transfer that is not stored, or that the caller may not see. */
    public static Problem unknown(long id) {
        return Problem.of(ErrorCode.UNKNOWN_TRANSFER, "Transfer " + id + " was not found")
                .field("id");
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

    /** The ids of the transfers that wait for the bank, oldest first. */
    public Collection<Long> payments() {
        return Collections.unmodifiableCollection(payments);
    }

    /** The transfers that wait for an operator or for the bank. */
    public Stream<Transfer> open() {
        return Stream.concat(requests.stream(), payments.stream()).map(this::get);
    }

    /** Returns true if the withdrawals of the whole market are frozen. */
    public boolean isMarketFrozen() {
        return marketFrozen;
    }

    void setMarketFrozen(boolean freeze) {
        marketFrozen = freeze;
    }

    void setApprovalLimit(int asset, long amount) {
        approvalLimits.put(asset, amount);
    }

    void apply(TransferChangedDecoder event, Position.Origin origin) {
        Transfer transfer = all.get(event.transferId());
        if (transfer == null) {
            transfer = new Transfer(
                    event.transferId(),
                    event.accountId(),
                    event.reference(),
                    new Transfer.Terms(
                            event.transferType(),
                            asset(event.assetId()),
                            event.amount(),
                            event.correctedId(),
                            event.destinationId(),
                            event.cost()),
                    event.state(),
                    event.requestTime());
            add(transfer);
        }
        transfer.terms = transfer.terms.with(transfer.terms.asset(), event.amount());
        transfer.state = event.state();
        transfer.updatedMicros = event.timestamp();
        transfer.reason = event.reason();
        transfer.origin = origin;
        file(transfer);
    }

    void rename(Asset renamed) {
        all.values().stream()
                .filter(transfer -> transfer.terms.asset().id() == renamed.id())
                .forEach(transfer -> transfer.terms = transfer.terms.with(renamed, transfer.terms.amount()));
    }

    void seed(ExchangeTransfer state) {
        Transfer transfer = new Transfer(
                state.id(),
                state.account(),
                state.reference(),
                new Transfer.Terms(
                        state.type(),
                        asset(state.asset()),
                        state.amount(),
                        state.correctedId(),
                        state.destinationId(),
                        state.cost()),
                state.state(),
                state.requestTime());
        transfer.updatedMicros = state.changeTime();
        add(transfer);
        file(transfer);
    }

    void transfer(Snapshot snapshot) {
        snapshot.values("approval limits", approvalLimits, int.class, long.class);
        marketFrozen = snapshot.flag("withdrawals frozen", marketFrozen);
        List<Transfer> saved = new ArrayList<>(closed.list());
        all.values().stream().filter(Transfer::isOpen).forEach(saved::add);
        snapshot.objects("transfers", saved, Saved.class, Saved::of, Saved::transfer, transfer -> {
            transfer.updatedMicros = snapshot.number("time of the change", transfer.updatedMicros);
            transfer.reason = snapshot.text("reason", transfer.reason);
            transfer.origin = snapshot.value("origin", transfer.origin);
            if (snapshot.isLoading()) {
                add(transfer);
                file(transfer);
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
        if (transfer.terms().cost() != 0) {
            transfer.costAsset = instrumentOf
                    .apply(transfer.terms().asset())
                    .map(ListedInstrument::quote)
                    .orElse(null);
        }
        all.put(transfer.id(), transfer);
        byAccount.computeIfAbsent(transfer.account(), added -> new TreeMap<>()).put(transfer.id(), transfer);
    }

    /** Indexes a transfer by its state. If too many transfers have a final state, deletes one of them. */
    private void file(Transfer transfer) {
        if (transfer.state == TransferState.APPROVED || transfer.state == TransferState.SENT) {
            payments.add(transfer.id());
        } else {
            payments.remove(transfer.id());
        }
        if (transfer.state == TransferState.REQUESTED) {
            requests.add(transfer.id());
        } else {
            requests.remove(transfer.id());
        }
        if (transfer.isOpen()) {
            return;
        }
        Transfer oldest = closed.add(transfer);
        if (oldest != null) {
            all.remove(oldest.id());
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
