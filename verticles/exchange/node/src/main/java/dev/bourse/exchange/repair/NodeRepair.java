package dev.bourse.exchange.repair;

import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.archive.Damage;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.platform.config.StartFailure;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the {@link NodeComponents} of a node run. Before they start, it checks the node's files and asks the
 * other nodes. If the node lacks something, it fetches that first, and until then the node neither votes nor counts for
 * a majority. While the components run, it checks the files in the background, and stops the components if the node
 * needs a copy after all.
 *
 * <p>It works on one thread, twice a second. It counts these ticks and not time, so a pause of the process causes no
 * timeout. Thread-safe.
 */
public final class NodeRepair implements AutoCloseable {
    static final int TICKS_A_SECOND = 2;

    private static final Logger LOG = LoggerFactory.getLogger(NodeRepair.class);
    /** How long a damaged node stays up so that others can repair their files from it, and waits for a leader. */
    private static final int PATIENCE_TICKS = 15 * TICKS_A_SECOND;

    private static final int RETRY_TICKS = 3 * TICKS_A_SECOND;
    /** A node that applies nothing for this long, although there is a leader, fetches a copy. */
    private static final int STUCK_TICKS = 60 * TICKS_A_SECOND;

    private static final long CLOSE_SECONDS = 30;
    private static final String RESTORE = "Restore the node from a backup (docs/operate/repair.md)";

    private final Member self;
    private final NodeComponents components;
    private final NodeFolder folder;
    private final RepairCounts counts = new RepairCounts();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("bourse-repair").daemon(true).factory());
    private volatile ScrubOptions scrub = ScrubOptions.DEFAULT;
    private volatile @Nullable PeerServer server;
    private volatile @Nullable Peer source;
    private volatile @Nullable Running running;
    /** Null while the components run, and while the files are checked or replaced. */
    private volatile @Nullable Checked checked;

    private volatile String activity = "checking its files";
    private volatile boolean closed;
    private String lastFailure = "";
    private boolean hasComparedSecrets;
    private boolean wasStuck;
    private int waitedTicks;
    private int ticksToRetry;

    private record Checked(FolderCheck check, FolderCheck.Finding finding) {}

    /** Does nothing until it is started. */
    public NodeRepair(Member self, NodeComponents components) {
        this.self = self;
        this.components = components;
        folder = new NodeFolder(self.directory());
    }

    /**
     * Launches the components if the node can start with what it has. Otherwise that happens later, on the repair
     * thread.
     *
     * @throws StartFailure if the only node is damaged, or a secret differs from that of the other nodes
     */
    public void start() {
        open();
        long millis = 1_000 / TICKS_A_SECOND;
        thread.scheduleWithFixedDelay(this::tick, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Starts without the thread. */
    void open() {
        try {
            if (self.members() > 1) {
                PeerServer bound = new PeerServer(self, new Answers());
                server = bound;
                bound.start();
            }
            prepare(false);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Changes how the files are checked in the background. */
    public void change(ScrubOptions options) {
        scrub = options;
    }

    /** Returns the counters. */
    public RepairCounts counts() {
        return counts;
    }

    /** Returns whether the components run. If not, the node waits for the others or fetches from them. */
    public boolean isRunning() {
        return running != null;
    }

    /** Returns why the node does not follow a leader, or nothing if it does or leads. */
    public Optional<String> blockedBy() {
        Running now = running;
        return now == null ? Optional.of(activity) : now.blockedBy();
    }

    /** Returns whether another node copies from this one, so that old files should be kept for now. */
    public boolean isCopied() {
        PeerServer serving = server;
        return serving != null && serving.isRead();
    }

    /** Returns how many connections were rejected because they lacked the secret of a node. */
    public long refused() {
        PeerServer serving = server;
        return serving == null ? 0 : serving.refused();
    }

    /** Takes note of a position in a recording that could not be read, to check and repair it at once. */
    public void suspect(long recording, long position) {
        Running now = running;
        if (now != null) {
            now.damage.suspect(recording, position);
        }
    }

    /** Stops repairing. The components keep running, and are not launched again. */
    @Override
    public void close() {
        closed = true;
        thread.shutdownNow();
        CloseHelper.quietCloseAll(server, source);
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("node {}: the repair thread did not exit within {} s", self.node(), CLOSE_SECONDS);
            }
            Running now = running;
            if (now != null) {
                now.close();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    void tick() {
        try {
            Running now = running;
            if (now == null) {
                prepare(true);
            } else {
                now.tick();
            }
        } catch (IOException | RuntimeException | Error failed) {
            if (!closed) {
                thread.shutdown();
                components.end(failed);
            }
        }
    }

    /** @param patient whether this call may take long. If not, it launches the components or does nothing */
    private void prepare(boolean patient) throws IOException {
        Checked state = checked == null ? check() : checked;
        if (self.members() == 1) {
            startAlone(state);
            return;
        }
        FolderCheck.Finding found = state.finding();
        NodeReport own = report(found);
        PeerSurvey survey = survey(own);
        if (patient && patch(found)) {
            checked = null;
            return;
        }
        switch (survey.plan(own)) {
            case PeerSurvey.Start _ -> {
                if (!awaitsBetterFiles(survey, own, patient)) {
                    launch(state);
                }
            }
            case PeerSurvey.Copy copy -> {
                if (patient) {
                    fetch(copy, need(found), true);
                }
            }
            case PeerSurvey.Wait wait -> await(found, wait);
        }
    }

    private void startAlone(Checked first) throws IOException {
        Checked state = first;
        while (patch(state.finding())) {
            state = check();
        }
        Damage damage = state.finding().damage();
        if (damage != null) {
            throw new StartFailure(damage.getMessage() + ". No intact copy exists. " + RESTORE);
        }
        launch(state);
    }

    /** A node that can start prefers a sound copy if its outputs are damaged, or if it could not catch up before. */
    private boolean awaitsBetterFiles(PeerSurvey survey, NodeReport own, boolean patient) throws IOException {
        if ((own.condition() != NodeReport.Condition.FLAWED && !wasStuck)
                || survey.reports().stream().noneMatch(report -> report.condition() == NodeReport.Condition.SOUND)
                || waitedTicks++ > PATIENCE_TICKS) {
            return false;
        }
        PeerSurvey.Copy copy = survey.soundCopy(own);
        if (patient && !copy.sources().isEmpty()) {
            fetch(copy, wasStuck ? "it could not catch up" : "its outputs are damaged", false);
        }
        return true;
    }

    private Checked check() throws IOException {
        FolderCheck check = new FolderCheck(folder, this::repaired);
        Checked state = new Checked(check, check.run());
        checked = state;
        counts.damagedFiles.set(
                state.finding().damage() == null && state.finding().outputs() == null ? 0 : 1);
        return state;
    }

    private boolean patch(FolderCheck.Finding found) {
        Optional<String> done = found.damage() == null || found.inventory() == null
                ? Optional.empty()
                : Patch.apply(self, found.inventory(), found.damage());
        done.ifPresent(this::repaired);
        return done.isPresent();
    }

    private void await(FolderCheck.Finding found, PeerSurvey.Wait wait) {
        String why = need(found) + ", and " + wait.why();
        waitedTicks = wait.hopeless() ? waitedTicks + 1 : 0;
        if (!activity.equals("waiting: " + why)) {
            activity = "waiting: " + why;
            LOG.info("node {} is {}", self.node(), activity);
        }
        if (waitedTicks == PATIENCE_TICKS) {
            if (found.damage() != null) {
                throw new StartFailure(why + ". " + RESTORE);
            }
            LOG.error("node {} needs an operator (docs/operate/repair.md): {}", self.node(), why);
        }
    }

    private static String need(FolderCheck.Finding found) {
        return found.damage() != null
                ? String.valueOf(found.damage().getMessage())
                : found.isEmpty()
                        ? "it has no journal"
                        : "the other nodes have deleted the part of the journal that it is missing";
    }

    /** @param needed whether a copy with damaged files left out is better than none */
    private void fetch(PeerSurvey.Copy copy, String why, boolean needed) throws IOException {
        if (--ticksToRetry > 0) {
            return;
        }
        String failure = "";
        for (boolean complete : needed ? new boolean[] {true, false} : new boolean[] {true}) {
            for (int node : copy.sources()) {
                String before = activity;
                activity = "fetching a copy from node " + node + ", because " + why;
                if (!before.contains(why + ", but")) {
                    LOG.info("node {} is {}", self.node(), activity);
                }
                long bytes = counts.fetchedBytes();
                try (Peer peer = Peer.connect(self, node)) {
                    source = peer;
                    new FolderCopy(self, peer, complete, counts.fetchedBytes::addAndGet).fetch(copy);
                } catch (IOException failed) {
                    failure =
                            "waiting: " + why + ", but the copy from node " + node + " failed: " + failed.getMessage();
                    if (closed) {
                        return;
                    }
                    activity = failure;
                    continue;
                }
                replaceFiles(node, counts.fetchedBytes() - bytes, why);
                return;
            }
        }
        ticksToRetry = RETRY_TICKS;
        if (!failure.equals(lastFailure)) {
            lastFailure = failure;
            LOG.warn("node {} is {}", self.node(), failure);
        }
    }

    private void replaceFiles(int node, long bytes, String why) throws IOException {
        withdraw();
        Checked state = check();
        counts.copies.incrementAndGet();
        wasStuck = false;
        LOG.warn("node {} replaced its files with {} kB from node {}, because {}", self.node(), bytes >> 10, node, why);
        if (state.finding().damage() == null) {
            launch(state);
        }
    }

    private void launch(Checked checkedBefore) throws IOException {
        Checked state = checkedBefore;
        withdraw();
        while (state.finding().outputs() != null && state.finding().inventory() != null) {
            state.check()
                    .remakeOutputs(state.finding().inventory(), state.finding().outputs());
            state = check();
            withdraw();
        }
        waitedTicks = 0;
        wasStuck = false;
        activity = "starting";
        components.launch();
        running = new Running(new RunningFolder(folder, state.check().seal(), components));
    }

    /** Stops advertising files that are about to change to the other nodes. */
    private void withdraw() {
        checked = null;
        PeerServer serving = server;
        if (serving != null) {
            serving.disconnect();
        }
    }

    /**
     * Asks the other nodes. A journal of another origin is not replaced by a copy, because it may be the only record of
     * what a restore has lost.
     */
    private PeerSurvey survey(NodeReport own) {
        PeerSurvey survey = PeerSurvey.take(self);
        requireSameSecrets(survey);
        Optional<NodeReport> other = survey.otherOrigin(own);
        if (other.isPresent()) {
            throw new StartFailure(self.directory() + " does not match the other nodes: it has "
                    + own.head().describeOrigin() + ", but node " + other.get().node() + " has "
                    + other.get().head().describeOrigin()
                    + ". If the other nodes are correct, move the directory aside and restart this node."
                    + " Otherwise, restore all nodes from the same backup");
        }
        return survey.ofSameOrigin(own);
    }

    /**
     * The check ends once all nodes have been compared, so that an attacker at their addresses cannot shut a node down
     * later.
     */
    private void requireSameSecrets(PeerSurvey survey) {
        Optional<ProcessRole> wrong = survey.wrongSecret();
        if (wrong.isPresent() && !hasComparedSecrets) {
            throw new StartFailure(self.secrets().resolve(wrong.get().file())
                    + " is damaged or was replaced: the other nodes have a different secret."
                    + " Copy the file from one of them and restart this node");
        }
        hasComparedSecrets |= survey.otherSecrets().size() == self.members() - 1;
    }

    private void repaired(String sentence) {
        counts.repairs.incrementAndGet();
        LOG.warn("node {}: {}", self.node(), sentence);
    }

    private NodeReport report(FolderCheck.Finding found) {
        NodeReport.Condition condition = found.damage() != null
                ? NodeReport.Condition.DAMAGED
                : found.isEmpty()
                        ? NodeReport.Condition.EMPTY
                        : found.outputs() != null ? NodeReport.Condition.FLAWED : NodeReport.Condition.SOUND;
        return new NodeReport(
                self.node(),
                condition,
                NodeReport.Role.NONE,
                0,
                JournalHead.ofNode(self.directory()),
                found.inventory());
    }

    /** One run of the components. */
    private final class Running {
        private final RunningFolder lists;
        private final DamageMonitor damage;
        private volatile boolean caughtUp;
        private volatile long behind = -1;
        private long leaderCommitted = Long.MAX_VALUE;
        private long committed;
        private int electedTicks;
        private int unelectedTicks;
        private int stuckTicks;

        Running(RunningFolder lists) {
            this.lists = lists;
            damage = new DamageMonitor(self, lists, components, counts, NodeRepair.this::repaired);
        }

        void tick() {
            NodeComponents.Progress progress = components.progress();
            try {
                Damage lasting = damage.tick(progress, scrub);
                if (lasting != null && self.members() > 1 && survey(report()).canSpare(self.node())) {
                    restart(String.valueOf(lasting.getMessage()));
                } else if (progress.isElected()) {
                    if (!hasComparedSecrets && self.members() > 1 && electedTicks++ % PATIENCE_TICKS == 0) {
                        requireSameSecrets(PeerSurvey.take(self));
                    }
                    caughtUp = false;
                    behind = -1;
                    leaderCommitted = Long.MAX_VALUE;
                    unelectedTicks = 0;
                    stuckTicks = 0;
                } else if (self.members() > 1 && ++unelectedTicks % TICKS_A_SECOND == 0) {
                    rejoin();
                }
            } catch (IOException | UncheckedIOException passing) {
                // A full or broken disk ends the node through its other components.
                LOG.debug("node {} cannot inspect its files", self.node(), passing);
            }
        }

        /** Finds out why the node follows no leader. */
        private void rejoin() throws IOException {
            PeerSurvey survey = survey(report());
            NodeReport own = report();
            caughtUp = own.committed() >= leaderCommitted;
            leaderCommitted = survey.leader().map(NodeReport::committed).orElse(Long.MAX_VALUE);
            behind = survey.leader().isEmpty() ? -1 : Math.max(0, leaderCommitted - own.committed());
            // A node that is loading its snapshot has not committed anything.
            boolean stands = behind >= 0
                    && own.committed() == committed
                    && !components.progress().equals(NodeComponents.Progress.NONE);
            stuckTicks = stands ? stuckTicks + TICKS_A_SECOND : 0;
            committed = own.committed();
            if (survey.hasLeftBehind(own)) {
                restart("the other nodes have deleted the part of the journal that it is missing");
            } else if (stuckTicks >= STUCK_TICKS) {
                wasStuck = true;
                restart("it has not caught up for " + STUCK_TICKS / TICKS_A_SECOND + " s");
            }
        }

        private void restart(String why) {
            LOG.warn("node {} is stopping to repair itself: {}", self.node(), why);
            activity = "checking its files, because " + why;
            running = null;
            withdraw();
            close();
            components.stop();
        }

        void close() {
            try {
                lists.protect(components.progress(), false);
            } catch (IOException unreadable) {
                LOG.debug("node {} cannot checksum its metadata files", self.node(), unreadable);
            }
            lists.close();
        }

        /**
         * Aeron ends a catch-up only at a moment when the follower has all that the leader has sent. Under steady load
         * that can take long, while the follower already stores, acknowledges and applies each command.
         */
        NodeReport.Role role(NodeComponents.Progress progress) {
            if (progress.isElected()) {
                return progress.leader() ? NodeReport.Role.LEADER : NodeReport.Role.FOLLOWER;
            }
            return caughtUp && progress.election() == ElectionState.FOLLOWER_CATCHUP
                    ? NodeReport.Role.FOLLOWER
                    : NodeReport.Role.NONE;
        }

        Optional<String> blockedBy() {
            NodeComponents.Progress progress = components.progress();
            if (role(progress) != NodeReport.Role.NONE) {
                return Optional.empty();
            }
            String what = switch (progress.election()) {
                case INIT -> "loading its snapshot";
                case LEADER_REPLAY, FOLLOWER_REPLAY -> "replaying its journal, at position " + progress.committed();
                default ->
                    behind < 0 ? "no leader has been elected" : "catching up, " + behind + " bytes behind the leader";
            };
            return Optional.of(what + " (" + progress.election() + ")");
        }

        NodeReport report() throws IOException {
            NodeComponents.Progress progress = components.progress();
            Inventory inventory = lists.inventory();
            NodeReport.Condition condition = inventory == null
                    ? NodeReport.Condition.EMPTY
                    : counts.damagedFiles() > 0 ? NodeReport.Condition.FLAWED : NodeReport.Condition.SOUND;
            return new NodeReport(
                    self.node(),
                    condition,
                    role(progress),
                    progress.committed(),
                    JournalHead.ofNode(self.directory()),
                    inventory);
        }
    }

    private final class Answers implements PeerServer.Served {
        @Override
        public NodeReport report() throws IOException {
            Running now = running;
            Checked state = checked;
            if (now != null) {
                return now.report();
            }
            if (state == null) {
                throw new IOException("the node is checking its files");
            }
            return NodeRepair.this.report(state.finding());
        }

        @Override
        public void suspect(long recording, long position) {
            NodeRepair.this.suspect(recording, position);
        }
    }
}
