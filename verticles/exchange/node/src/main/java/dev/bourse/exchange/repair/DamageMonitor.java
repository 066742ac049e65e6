package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds damage while a node runs, and repairs what can be repaired without stopping it. What remains is tried again
 * every ten seconds, until the file is deleted. One thread calls {@link #tick}, and any may call {@link #suspect}.
 */
final class DamageMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DamageMonitor.class);
    private static final int REVIEW_TICKS = 10 * NodeRepair.TICKS_A_SECOND;

    private final Member self;
    private final RunningFolder lists;
    private final NodeComponents components;
    private final RepairCounts counts;
    private final Consumer<String> repaired;
    private final NodeFolder folder;
    private final Scrubber scrubber;
    private final Map<Long, Long> suspects = new ConcurrentHashMap<>();
    private final Map<Path, Damage> damaged = new LinkedHashMap<>();
    private final Set<Path> logged = new HashSet<>();
    private @Nullable Damage ofList;
    private @Nullable Damage damagedOutputs;
    private long pausedTicks;
    private int ticksToReview;

    DamageMonitor(
            Member self,
            RunningFolder lists,
            NodeComponents components,
            RepairCounts counts,
            Consumer<String> repaired) {
        this.self = self;
        this.lists = lists;
        this.components = components;
        this.counts = counts;
        this.repaired = repaired;
        folder = new NodeFolder(self.directory());
        scrubber = new Scrubber(folder);
    }

    /** Records a position that a reader could not read. It is checked at the next tick. */
    void suspect(long recording, long position) {
        suspects.put(recording, position);
    }

    /**
     * Does the work of one tick. Every ten seconds it returns damage that only a restart can repair, if there is any.
     */
    @Nullable
    Damage tick(NodeComponents.Progress progress, ScrubOptions options) throws IOException {
        boolean due = --ticksToReview <= 0;
        try {
            boolean begins = scrubber.isDone()
                    && ++pausedTicks * 1_000 >= options.interval().toMillis() * NodeRepair.TICKS_A_SECOND;
            lists.protect(progress, begins);
            if (begins && progress.isElected()) {
                begin(progress);
            }
            int known = damaged.size();
            scrub(options.bytesPerSecond() / NodeRepair.TICKS_A_SECOND);
            due |= damaged.size() > known;
            if (!suspects.isEmpty() || (due && (ofList != null || !damaged.isEmpty()))) {
                review(progress, due);
            }
        } catch (Damage list) {
            ofList = list;
            pausedTicks = 0;
            report(list, "Restart the node to repair it");
        }
        counts.damagedFiles.set(damaged.size() + (ofList == null ? 0L : 1L));
        if (!due) {
            return null;
        }
        ticksToReview = REVIEW_TICKS;
        return ofList != null ? ofList : damagedOutputs;
    }

    private void begin(NodeComponents.Progress progress) throws IOException {
        Inventory inventory = lists.inventory();
        pausedTicks = 0;
        if (inventory != null) {
            List<CatalogEntry> recordings = new ArrayList<>(List.of(committed(inventory.journal(), progress)));
            for (Inventory.Snapshot snapshot : inventory.snapshots()) {
                snapshot.parts()
                        .forEach(part -> inventory.recording(part.recording()).ifPresent(recordings::add));
            }
            recordings.addAll(inventory.outputs());
            scrubber.begin(recordings);
        }
    }

    private void scrub(long bytes) throws IOException {
        if (!scrubber.isDone()) {
            counts.scrubbedBytes.addAndGet(scrubber.step(bytes, found -> damaged.putIfAbsent(found.file(), found)));
            if (scrubber.isDone()) {
                counts.passes.incrementAndGet();
            }
        }
    }

    private void review(NodeComponents.Progress progress, boolean all) throws IOException {
        Inventory inventory = lists.inventory();
        ofList = null;
        if (inventory == null) {
            return;
        }
        int known = damaged.size();
        for (Map.Entry<Long, Long> suspect : Map.copyOf(suspects).entrySet()) {
            suspects.remove(suspect.getKey());
            Damage found = confirm(inventory, progress, suspect.getKey(), suspect.getValue());
            if (found != null) {
                damaged.putIfAbsent(found.file(), found);
                endIfReadersAreStuck(inventory, found);
            }
        }
        if (all || damaged.size() > known) {
            damagedOutputs = null;
            for (Damage each : List.copyOf(damaged.values())) {
                Damage left = repair(inventory, progress, each);
                damaged.compute(each.file(), (file, before) -> left);
            }
            logged.retainAll(damaged.keySet());
        }
    }

    /** Returns the damage that is left in the file. */
    private @Nullable Damage repair(Inventory inventory, NodeComponents.Progress progress, Damage suspected)
            throws IOException {
        Damage damage = confirm(inventory, progress, suspected.recording(), suspected.position());
        while (damage != null) {
            CatalogEntry recording = inventory.recording(damage.recording()).orElseThrow();
            Optional<String> done = Patch.apply(self, inventory, damage);
            if (done.isEmpty()) {
                keep(inventory, recording, damage);
                return damage;
            }
            repaired.accept(done.get());
            damage = confirm(inventory, progress, damage.recording(), damage.position());
        }
        return null;
    }

    private void keep(Inventory inventory, CatalogEntry recording, Damage damage) throws IOException {
        if (recording.isOutputs()) {
            lists.note(damage);
            damagedOutputs = damage;
            report(
                    damage,
                    self.members() == 1
                            ? "Restart the node to rebuild the outputs"
                            : "The node will fetch a copy as soon as the other nodes have a quorum without it");
            return;
        }
        List<Inventory.Snapshot> snapshots = inventory.snapshots();
        boolean needed = snapshots.isEmpty()
                || (recording.isJournal()
                        ? damage.position() >= snapshots.getLast().position()
                        : snapshots.getLast().parts().stream().anyMatch(part -> part.recording() == recording.id()));
        if (needed) {
            components.requestSnapshot();
        }
        report(damage, "No intact copy exists. After the next snapshot, the file is no longer needed for startup");
    }

    /** With a single node, readers have no other node to fail over to. */
    private void endIfReadersAreStuck(Inventory inventory, Damage damage) throws IOException {
        if (self.members() == 1
                && inventory.recording(damage.recording()).orElseThrow().isOutputs()) {
            lists.note(damage);
            components.end(new StartFailure(damage.getMessage() + ". Restart the node to rebuild the outputs"));
        }
    }

    /** Checks a file from the term of a position on. Returns null if it is intact, or was deleted on purpose. */
    private @Nullable Damage confirm(Inventory inventory, NodeComponents.Progress progress, long id, long position)
            throws IOException {
        CatalogEntry recording =
                inventory.recording(id).map(each -> committed(each, progress)).orElse(null);
        if (recording == null || position < recording.start() || position >= recording.stop()) {
            return null;
        }
        long from = Math.max(recording.start(), position - position % recording.termLength());
        Damage damage =
                Frames.check(folder, recording, from, Math.min(recording.stop(), recording.nextSegment(position)));
        Inventory now = damage == null ? null : lists.inventory();
        return now != null
                        && now.recording(id)
                                .filter(kept -> kept.start() <= position)
                                .isPresent()
                ? damage
                : null;
    }

    /** Limits the journal to its committed part, because a new leader can replace the rest. */
    private static CatalogEntry committed(CatalogEntry recording, NodeComponents.Progress progress) {
        return recording.isJournal()
                ? recording.between(recording.start(), Math.min(recording.stop(), progress.committed()))
                : recording;
    }

    private void report(Damage damage, String cure) {
        if (logged.add(damage.file())) {
            LOG.error("node {}: {}. {}", self.node(), damage.getMessage(), cure);
        }
    }
}
