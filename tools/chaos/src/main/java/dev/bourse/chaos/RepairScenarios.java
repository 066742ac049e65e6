package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.platform.file.AtomicFiles;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Scenarios in which nodes lose their files or fall behind, and must heal by themselves while orders flow. Files are
 * small and only two snapshots are kept, so that purges that take an hour in production happen within seconds. One
 * thread.
 */
final class RepairScenarios {
    private static final Map<String, String> SETTINGS = Map.of(
            "exchange.segment-bytes", "262144",
            "exchange.log-term-bytes", "262144",
            "exchange.output-term-bytes", "262144",
            "exchange.retained-snapshots", "2",
            "exchange.scrub-interval", "1s",
            "exchange.scrub-bytes-per-second", "67108864",
            "exchange.heartbeat-timeout", "2s",
            "exchange.election-timeout", "500ms");
    private static final Duration PROBE = Duration.ofSeconds(5);
    /** Long enough for several elections, to verify that none succeeds. */
    private static final long ELECTIONS_MILLIS = 6_000;

    private static final int MAX_ERRORS = 30;

    private final ExchangeRun run;

    private RepairScenarios(ExchangeRun run) {
        this.run = run;
    }

    static List<ExchangeScenario> all() {
        return List.of(
                of("empty-disk", false, RepairScenarios::emptyDisk),
                of("long-absence", false, RepairScenarios::longAbsence),
                of("long-partition", true, RepairScenarios::longPartition),
                of("flipped-bytes", false, RepairScenarios::flippedBytes));
    }

    private static ExchangeScenario of(String name, boolean disconnects, Consumer<RepairScenarios> script) {
        return new ExchangeScenario(name, disconnects, SETTINGS, run -> {
            RepairScenarios scenario = new RepairScenarios(run);
            script.accept(scenario);
            scenario.requireQuietAndWhole();
        });
    }

    private void emptyDisk() {
        deleteJournalUpTo(0, run.leader());
        int leader = run.leader();
        run.injectFault("the leader loses its disk", () -> wipe(leader));
        run.start(leader);
        run.await(
                "the node begins to fetch",
                () -> Files.exists(run.directory(leader).resolve("fetching/archive"))
                        || Files.exists(run.directory(leader).resolve("archive")));
        run.kill(leader);
        run.restart(leader);
        withTheOnlyOtherCopyDown();
        twoEmptyBesideOne();
    }

    /** Only two nodes have the orders. One loses its disk while the other is down, and must not vote for the third. */
    private void withTheOnlyOtherCopyDown() {
        int leader = run.leader();
        int stale = run.followers().getFirst();
        int empty = run.followers().getLast();
        run.injectFault("SIGKILL of a follower", () -> run.kill(stale));
        run.injectOutage("an empty node meets a stale one", () -> {
            run.kill(leader);
            wipe(empty);
            run.start(stale);
            run.start(empty);
            requireWaiting(empty, "node " + stale + " has a journal");
            run.require(!run.process(stale).isReady(), "a node that lacks answered orders was elected");
            run.restart(leader);
        });
        run.awaitReady(empty);
        run.awaitReady(stale);
        requireCopy(empty);
    }

    private void twoEmptyBesideOne() {
        List<Integer> two = run.followers();
        int survivor = run.leader();
        run.injectOutage("two empty nodes meet a survivor", () -> {
            two.forEach(run::kill);
            two.forEach(node -> move(run.directory(node), unmounted(node)));
            two.forEach(run::start);
            for (int node : two) {
                requireWaiting(node, "is empty");
            }
            int found = two.getFirst();
            wipe(found);
            move(unmounted(found), run.directory(found));
            run.restart(found);
        });
        run.awaitReady(two.getLast());
        run.awaitReady(survivor);
        requireCopy(two.getLast());
    }

    private void longAbsence() {
        int dead = run.followers().getFirst();
        run.injectFault("SIGKILL of a follower", () -> run.kill(dead));
        leaveBehind(dead);
        run.injectFault("a follower returns", () -> run.restart(dead));
        requireCopy(dead);

        int frozen = run.leader();
        run.injectFault("SIGSTOP of the leader", () -> run.signal(frozen, "STOP"));
        leaveBehind(frozen);
        run.injectFault("a frozen node goes on", () -> run.signal(frozen, "CONT"));
        requireCopy(frozen);
        failOver();
    }

    private void longPartition() {
        if (run.environment() instanceof ThreeMachines machines) {
            int cut = run.leader();
            run.injectFault("leader disconnected", () -> machines.disconnect(cut));
            leaveBehind(cut);
            run.injectFault("leader reconnected", () -> machines.reconnect(cut));
            requireCopy(cut);
            failOver();
        }
    }

    private void flippedBytes() {
        deleteJournalUpTo(0, run.leader());
        int leader = run.leader();
        run.await("the leader's journal grows", () -> journal(leader).size() > 2);
        run.injectFault("flips in the journal and a snapshot of the leader", () -> {
            double before = metric(leader, "repairs");
            flip(journal(leader).reversed().get(1));
            flip(newestSnapshot(leader));
            run.await("both files are repaired", () -> metric(leader, "repairs") >= before + 2);
        });
        run.injectFault("a flip in old outputs of the leader", () -> {
            flip(outputs(leader).getFirst());
            requireCopy(leader);
        });

        int node = run.followers().getFirst();
        Path directory = run.directory(node);
        run.injectFault("SIGKILL of a follower", () -> run.kill(node));
        flip(journal(node).reversed().get(1));
        flip(newestSnapshot(node));
        flip(directory.resolve("archive/archive.catalog"), 106);
        flip(directory.resolve("cluster/recording.log"), 18);
        flip(directory.resolve("cluster/node-state.dat"), 29);
        Stream.of("archive/archive-mark.dat", "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat")
                .forEach(mark -> flip(directory.resolve(mark), 0));
        Stream.of("head", "clock", "lock", "VERSION")
                .map(directory::resolve)
                .filter(Files::exists)
                .forEach(RepairScenarios::flip);
        run.restart(node);
        run.require(metric(node, "repairs") >= 4, "node " + node + " has not repaired all of its files");

        run.injectFault("SIGKILL of a follower", () -> run.kill(node));
        flip(directory.resolve("archive/archive.catalog"), 106);
        flip(directory.resolve("cluster/catalog.copy"), 106);
        flip(directory.resolve("cluster/seal.dat"), 3);
        flipSecret(node);
        run.restart(node);
        requireCopy(node);
        failOver();
    }

    /** A damaged secret cannot be repaired from another node, so the node must exit and name the file. */
    private void flipSecret(int node) {
        Path secret = run.directory(node).resolveSibling("secrets").resolve("gateway");
        flip(secret, 7);
        run.start(node);
        GroupProcess process = run.process(node);
        run.await("the node with a wrong secret ends", () -> process.ended().isDone());
        run.require(
                String.join("\n", process.lastLines()).contains("secrets/gateway is damaged"),
                "the node did not name its damaged secret: " + process.lastLines());
        flip(secret, 7);
    }

    /** Shows that the repaired nodes keep working without the leader. */
    private void failOver() {
        int leader = run.leader();
        run.injectFault("SIGKILL of the leader", () -> run.kill(leader));
        run.restart(leader);
    }

    /** Takes snapshots until both other nodes have deleted the journal that a node needs. */
    private void leaveBehind(int node) {
        long end = base(journal(node).getLast());
        for (int other = 0; other < ExchangeRun.NODES; other++) {
            if (other != node) {
                deleteJournalUpTo(end, other);
            }
        }
    }

    private void deleteJournalUpTo(long position, int node) {
        run.await("node " + node + " deletes its journal up to position " + position, () -> {
            if (base(journal(node).getFirst()) > position) {
                return true;
            }
            double before = metric(node, "snapshots");
            run.snapshot();
            run.await("node " + node + " takes a snapshot", () -> metric(node, "snapshots") > before);
            run.sleep(1_000);
            return false;
        });
    }

    private void requireWaiting(int node, String why) {
        run.await("node " + node + " waits because " + why, () -> {
            String readiness = run.process(node).readiness();
            return readiness.contains("waiting: it has no journal") && readiness.contains(why);
        });
        run.sleep(ELECTIONS_MILLIS);
        run.require(
                !Files.exists(run.directory(node).resolve("archive")),
                "node " + node + " has joined without the journal");
    }

    private void requireCopy(int node) {
        run.await("node " + node + " fetches a copy", () -> metric(node, "copies") > 0);
        run.awaitReady(node);
    }

    private void requireQuietAndWhole() {
        for (int node = 0; node < ExchangeRun.NODES; node++) {
            int each = node;
            run.awaitReady(node);
            double passes = metric(node, "scrub_passes");
            run.await("node " + node + " checks all its files", () -> metric(each, "scrub_passes") > passes + 1);
            run.require(metric(node, "damaged_files") == 0, "node " + node + " still has damaged files");
            run.require(metric(node, "archive_gap") == 0, "the archive of node " + node + " has a gap");
            try (Stream<String> lines = Files.lines(run.logOf(node))) {
                long errors = lines.filter(line -> line.contains(" ERROR ")).count();
                run.require(errors <= MAX_ERRORS, "node " + node + " has logged " + errors + " errors");
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
    }

    private double metric(int node, String name) {
        return run.process(node).metric("bourse_exchange_" + name, PROBE).orElse(0.0);
    }

    private void wipe(int node) {
        run.kill(node);
        IoUtil.delete(run.directory(node).toFile(), false);
    }

    private Path unmounted(int node) {
        return run.directory(node).resolveSibling("unmounted-" + node);
    }

    private List<Path> journal(int node) {
        try (RecordingLog log = recordingLog(node)) {
            return files(node, log.findLastTermRecordingId());
        }
    }

    private Path newestSnapshot(int node) {
        try (RecordingLog log = recordingLog(node)) {
            return files(node, log.getLatestSnapshot(0).recordingId).getFirst();
        }
    }

    /** Returns the files of the first recording that is neither the journal nor a snapshot. */
    private List<Path> outputs(int node) {
        try (RecordingLog log = recordingLog(node)) {
            Set<Long> others =
                    log.entries().stream().map(entry -> entry.recordingId).collect(Collectors.toSet());
            return Stream.iterate(0L, id -> id + 1)
                    .filter(id -> !others.contains(id))
                    .map(id -> files(node, id))
                    .filter(files -> files.size() > 1)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private RecordingLog recordingLog(int node) {
        return new RecordingLog(run.directory(node).resolve("cluster").toFile(), false);
    }

    private List<Path> files(int node, long recording) {
        try (Stream<Path> files = Files.list(run.directory(node).resolve("archive"))) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches(recording + "-\\d+\\.rec"))
                    .sorted(Comparator.comparingLong(RepairScenarios::base))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static long base(Path segment) {
        return Long.parseLong(String.valueOf(segment.getFileName()).replaceAll(".*-|\\.rec", ""));
    }

    private static void move(Path from, Path to) {
        try {
            AtomicFiles.rename(from, to);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Flips a bit early in a file, where even a small snapshot has data. */
    private static void flip(Path file) {
        flip(file, Math.min(file.toFile().length() / 2, 1_000));
    }

    private static void flip(Path file, long offset) {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            int before = bytes.read();
            bytes.seek(offset);
            bytes.write(before ^ 1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
