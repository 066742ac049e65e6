package dev.bourse.platform.cluster.store;

import dev.bourse.platform.bus.SerialQueue;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedInstruments;
import dev.bourse.platform.replica.Disk;
import dev.bourse.platform.replica.DiskSet;
import dev.bourse.platform.replica.Election;
import dev.bourse.platform.replica.LossReport;
import dev.bourse.platform.replica.MapChange;
import dev.bourse.platform.replica.Metadata;
import dev.bourse.platform.replica.MetadataUpdate;
import dev.bourse.platform.replica.Placement;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.replica.StoreView;
import dev.bourse.platform.replica.Vote;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the metadata while this process is the oldest member with a disk. Each update goes to every disk in the disk
 * set. If one fails, or disks come and go, the coordinator runs an election and starts a new term with the disks that
 * respond. Ballots keep this safe even if several members believe that they are the oldest. Used on the store's
 * context.
 */
final class Coordinator {
    static final String COMMIT = "store.commit.";
    static final String ACCEPT_LOSS = "store.accept-loss.";
    static final String UPDATES = "store.updates";

    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

    /** A member that is further behind gets a snapshot. */
    private static final int RECENT_UPDATES = 256;

    private static final long MIN_PAUSE_MILLIS = 100;

    private final Vertx vertx;
    private final Peers peers;
    private final Quorum quorum;
    private final Clock clock;
    private final int initialDisks;
    private final SerialQueue queue;
    private final List<Pending> pending = new ArrayList<>();
    private @Nullable Term term;
    private boolean diskSetOutdated;
    private long nextElectionMillis;
    private String obstacle = "";

    /** Changes that apply together or not at all. Without changes, it proves that the coordinator is still current. */
    record Transaction(List<MapChange> changes) {}

    /**
     * A member's request, which is also its heartbeat.
     *
     * @param sequence the member's last update, in this cluster and timeline
     * @param disk the id of its disk, or empty
     * @param usable whether that disk should be in the disk set
     */
    record Commit(
            long cluster, long timeline, long sequence, String disk, boolean usable, List<Transaction> transactions) {}

    /** @param rejected the indexes of the transactions that expected other values */
    record Committed(List<Integer> rejected, List<MetadataUpdate> updates) {}

    record AcceptLoss(String confirm) {}

    private record Pending(Commit request, List<Integer> rejected, Promise<Committed> response) {}

    Coordinator(Context context, Peers peers, Quorum quorum, Clock clock, int initialDisks) {
        this.vertx = context.owner();
        this.queue = new SerialQueue(context);
        this.peers = peers;
        this.quorum = quorum;
        this.clock = clock;
        this.initialDisks = initialDisks;
    }

    Future<?> start() {
        return Future.all(
                peers.serve(COMMIT, Commit.class, this::enqueue),
                peers.serve(
                        ACCEPT_LOSS,
                        AcceptLoss.class,
                        request -> request.confirm().isEmpty()
                                ? acceptLoss("")
                                : queue.add(() -> acceptLoss(request.confirm()))));
    }

    /** Requests that arrive during a write share the next one. */
    private Future<Committed> enqueue(Commit request) {
        Pending added = new Pending(request, new ArrayList<>(), Promise.promise());
        pending.add(added);
        if (pending.size() == 1) {
            queue.add(
                    () -> Future.succeededFuture().compose(now -> currentTerm()).transform(this::commitPending));
        }
        return added.response().future();
    }

    private Future<Term> commitPending(AsyncResult<Term> current) {
        List<Pending> batch = List.copyOf(pending);
        pending.clear();
        Future<Term> written =
                current.succeeded() ? current.result().commit(batch) : Future.failedFuture(current.cause());
        return written.andThen(done -> {
            if (done.succeeded()) {
                batch.forEach(each -> each.response()
                        .complete(new Committed(each.rejected(), done.result().since(each.request()))));
            } else {
                term = null;
                obstacle = String.valueOf(done.cause().getMessage());
                batch.forEach(each -> each.response().fail(obstacle));
            }
        });
    }

    private Future<Term> currentTerm() {
        peers.refresh();
        if (!peers.isCoordinator()) {
            return Future.failedFuture("waiting for the members to agree on the oldest one");
        }
        Term current = term;
        long began = clock.monotonicMillis();
        boolean mayElect = began >= nextElectionMillis;
        if (current != null && current.canContinue() && !(diskSetOutdated && mayElect)) {
            return Future.succeededFuture(current);
        }
        if (current == null && !mayElect && !diskSetOutdated) {
            return Future.failedFuture(obstacle);
        }
        diskSetOutdated = false;
        // Elections block commits, so a flapping disk may use only half of the time.
        return elect().andThen(done -> nextElectionMillis =
                clock.monotonicMillis() + MIN_PAUSE_MILLIS + (done.succeeded() ? clock.monotonicMillis() - began : 0));
    }

    /** The first round changes nothing, so that a cluster without a quorum leaves its disks alone. */
    private Future<Term> elect() {
        return peers.askAny(peers.disks(), new DiskRequest.Prepare(0), Vote.class)
                .map(votes -> requireQuorum(new Election(votes)))
                .compose(survey -> {
                    long ballot = survey.nextBallot(Jitter.random().nextLong());
                    return prepare(survey, ballot)
                            .map(this::requireQuorum)
                            .compose(election -> load(election, ballot).compose(next -> {
                                boolean forced = next.view.forced() && !quorum.hasMajority();
                                return next.begin(
                                        election, next.view.propose(election.diskSet(quorum.minimum()), forced));
                            }));
                });
    }

    private Election requireQuorum(Election election) {
        Optional<String> reason = election.obstacle(initialDisks);
        if (reason.isPresent() || !(election.view().forced() || quorum.isMet())) {
            throw new StoreUnavailableException(reason.orElseGet(quorum::refusal));
        }
        return election;
    }

    private Future<Election> prepare(Election survey, long ballot) {
        term = null;
        return peers.askAll(List.copyOf(survey.votes().keySet()), new DiskRequest.Prepare(ballot), Vote.class)
                .map(votes -> {
                    if (votes.values().stream().anyMatch(vote -> vote.promised() > ballot)) {
                        throw new StoreUnavailableException("waiting for another member's election");
                    }
                    return new Election(votes);
                });
    }

    private Future<Term> load(Election election, long ballot) {
        Term next = new Term(ballot);
        if (election.latest().isEmpty()) {
            long cluster = Jitter.random().nextLong(1, Long.MAX_VALUE);
            return peers.askAll(election.writable(), new DiskRequest.Convert(), LegacyFolder.Converted.class)
                    .map(converted -> {
                        next.metadata.apply(LegacyFolder.merge(converted, initialDisks));
                        String losses = next.metadata
                                .entries(MapType.COUNTERS.name())
                                .getOrDefault(StandaloneFolder.LOSSES, "0");
                        next.view = StoreView.first(cluster, new DiskSet(election.writable()), Long.parseLong(losses));
                        return next;
                    });
        }
        Map.Entry<Disk, Vote> latest = election.latest().orElseThrow();
        DiskRequest read =
                new DiskRequest.Read(LocalDisk.metadata(latest.getValue().ballot()), false);
        return peers.ask(latest.getKey(), read, DiskRequest.Records.class)
                .compose(file -> vertx.executeBlocking(() -> next.replay(file.records()), false));
    }

    /** Every visible disk must respond, so that a slow one is not given up by accident. */
    private Future<LossReport> acceptLoss(String confirm) {
        return peers.askAll(peers.disks(), new DiskRequest.Prepare(0), Vote.class)
                .map(Election::new)
                .compose(survey -> {
                    if (survey.latest().isEmpty() || survey.writable().isEmpty()) {
                        return Future.failedFuture(
                                survey.obstacle(initialDisks).orElse("the cluster is still starting"));
                    }
                    boolean running = survey.obstacle(initialDisks).isEmpty() && quorum.isMet();
                    long ballot = survey.nextBallot(Jitter.random().nextLong());
                    return (confirm.isEmpty() ? Future.succeededFuture(survey) : prepare(survey, ballot))
                            .compose(election -> load(election, ballot)
                                    .compose(next -> assess(election, next)
                                            .compose(report ->
                                                    confirm.equals(report.id()) && (report.losesData() || !running)
                                                            ? next.force(election, report)
                                                                    .map(report.accept())
                                                            : Future.succeededFuture(report))));
                });
    }

    private Future<LossReport> assess(Election election, Term loaded) {
        return peers.askAll(List.copyOf(election.votes().keySet()), new DiskRequest.Verify(), DiskRequest.Intact.class)
                .map(disks -> disks.values().stream()
                        .flatMap(disk -> disk.replicas().stream())
                        .collect(Collectors.toSet()))
                .map(intact -> LossReport.of(
                        election, loaded.metadata, intact, SharedInstruments.symbolsByPartition(loaded.metadata)));
    }

    /** The metadata under one ballot. It runs ahead of the disks during a write, and is dropped if that fails. */
    private final class Term {
        private final Metadata metadata = new Metadata();
        private final ArrayDeque<MetadataUpdate> recent = new ArrayDeque<>();
        private final ReplicaWriter writer;
        private StoreView view = StoreView.NONE;
        private long sequence;

        Term(long ballot) {
            writer = new ReplicaWriter(
                    peers, LocalDisk.metadata(ballot), () -> snapshot().encode());
        }

        Term replay(List<byte[]> records) {
            for (byte[] record : records) {
                MetadataUpdate update = MetadataUpdate.decode(record);
                update.applyTo(metadata);
                advance(update);
            }
            return this;
        }

        boolean canContinue() {
            return view.missing(Disk.ids(peers.disks())).isEmpty()
                    && (view.forced() ? !quorum.hasMajority() : quorum.isMet());
        }

        Future<Term> begin(Election election, StoreView joint) {
            view = joint;
            return writer.writeSnapshot(election.writable())
                    .compose(stored -> append(election.writable(), joint.commit(), List.of()))
                    .map(committed -> {
                        LOG.info(
                                "storing data in the directories of {}",
                                Disk.members(view.diskSet().disks()));
                        term = this;
                        return this;
                    });
        }

        Future<Term> force(Election election, LossReport report) {
            StoreView forced =
                    view.force(new DiskSet(election.writable()), sequence, report.losesData(), clock.millis());
            List<String> files =
                    report.lost().stream().map(lost -> lost.replica().file()).toList();
            for (String file : files) {
                Placement placement = Placement.decode(file, metadata.get(Placement.MAP, file));
                metadata.apply(List.of(metadata.change(
                        Placement.MAP,
                        file,
                        placement.lose(forced.timeline().losses()).encode())));
            }
            LOG.warn(
                    "an operator is giving up what is missing from {}; files without a replica: {}",
                    report.missing(),
                    files);
            return begin(election, forced);
        }

        Future<Term> commit(List<Pending> batch) {
            List<MapChange> changes = new ArrayList<>();
            boolean barrier = false;
            for (Pending each : batch) {
                Commit request = each.request();
                diskSetOutdated |= !request.disk().isEmpty()
                        && request.usable() != view.diskSet().contains(request.disk());
                for (int index = 0; index < request.transactions().size(); index++) {
                    List<MapChange> transaction =
                            request.transactions().get(index).changes();
                    if (isCurrent(request) && metadata.applyIfAllowed(transaction)) {
                        transaction.stream().filter(MapChange::writes).forEach(changes::add);
                        barrier |= transaction.isEmpty();
                    } else {
                        each.rejected().add(index);
                    }
                }
            }
            // A member that is ahead has heard from another coordinator. The write then fails, which ends this term.
            barrier |= batch.stream().anyMatch(each -> each.request().sequence() > sequence);
            return changes.isEmpty() && !barrier
                    ? Future.succeededFuture(this)
                    : append(view.diskSet().disks(), view, changes)
                            .onFailure(failed -> diskSetOutdated = true)
                            .map(this);
        }

        List<MetadataUpdate> since(Commit request) {
            long behind = sequence - request.sequence();
            return isCurrent(request) && behind <= recent.size()
                    ? recent.stream().skip(recent.size() - behind).toList()
                    : List.of(snapshot());
        }

        private boolean isCurrent(Commit request) {
            return request.sequence() > 0
                    && request.cluster() == view.cluster()
                    && request.timeline() == view.timeline().id();
        }

        private Future<Void> append(List<Disk> disks, StoreView next, List<MapChange> changes) {
            advance(new MetadataUpdate(next, sequence + 1, false, changes));
            byte[] record = recent.getLast().encode();
            return writer.append(disks, record)
                    .onSuccess(stored -> vertx.eventBus().publish(UPDATES, record));
        }

        private void advance(MetadataUpdate update) {
            view = update.view();
            sequence = update.sequence();
            if (!update.snapshot()) {
                recent.add(update);
            }
            if (recent.size() > RECENT_UPDATES) {
                recent.remove();
            }
        }

        private MetadataUpdate snapshot() {
            return new MetadataUpdate(view, sequence, true, metadata.snapshot());
        }
    }
}
