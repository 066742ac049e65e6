package dev.bourse.chaos;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.file.VersionFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Upgrades three nodes from one build to another while orders flow. The later build halves the fees in a new version.
 * Before that, a build that halves them without a version must be stopped.
 */
final class UpgradeScenario implements TestEnvironment {
    static final String NAME = "upgrade";

    private static final String IN_FORCE = "bourse_exchange_version ";
    private static final String COMMANDS = "bourse_exchange_commands ";
    private static final String SNAPSHOTS = "bourse_exchange_snapshots ";

    private final Path folder;
    private final Consumer<String> log;
    private final CoreBuild earlier;
    private final CoreBuild later;
    private final Map<String, CoreBuild> builds = new HashMap<>();

    private UpgradeScenario(Path folder, Optional<Path> release, Consumer<String> log) throws IOException {
        this.folder = folder;
        this.log = log;
        earlier = release.isPresent() ? CoreBuild.ofRelease(release.get()) : CoreBuild.THIS;
        later = release.isPresent()
                ? CoreBuild.THIS
                : CoreBuild.changed(
                        folder.resolve("next-version"),
                        CoreBuild.nextVersion(),
                        CoreBuild.halfFees("numbering.version.since(" + (DataVersion.NEWEST + 1) + ")"));
    }

    /** @param release the folder of an unpacked release, from which to upgrade to this build */
    static ExchangeResult run(RunContext context, Optional<Path> release) throws IOException {
        UpgradeScenario scenario = new UpgradeScenario(context.folder(), release, context::report);
        // The cluster of the analysis would switch its own version as soon as the last earlier node restarts.
        try (ExchangeRun run = new ExchangeRun(context, scenario, Map.of("cluster.join", "false"))) {
            scenario.changeWithoutVersion(run);
            scenario.upgrade(run, DataVersion.NEWEST + (release.isPresent() ? 0 : 1));
            return run.result(scenario.later.core());
        }
    }

    @Override
    public String classPathOf(String name) {
        return builds.getOrDefault(name, earlier).classPath();
    }

    private void changeWithoutVersion(ExchangeRun run) throws IOException {
        int node = run.followers().getFirst();
        CoreBuild always = CoreBuild.changed(folder.resolve("changed-past"), CoreBuild.halfFees("true"));
        run.terminate(node);
        refused(run, node, always, "differs from the recorded one: it was 'Executed");

        // This build reproduces the node's recorded history, but differs from the leader on all later commands.
        long applied = metric(run, run.leader(), COMMANDS);
        CoreBuild.Change change = CoreBuild.halfFees("numbering.commandNumber > " + applied);
        refused(
                run,
                node,
                CoreBuild.changed(folder.resolve("changed-future"), change),
                "checksum does not match the journal");
        start(run, node, later);
    }

    private void upgrade(ExchangeRun run, int next) {
        int before = (int) metric(run, run.leader(), IN_FORCE);
        List<Integer> others = nodes().filter(node -> !later.equals(builds.get(ExchangeRun.name(node))))
                .boxed()
                .toList();
        int last = others.getFirst() == run.leader() ? others.getLast() : others.getFirst();
        int other = others.getFirst() == last ? others.getLast() : others.getFirst();

        // The earlier build starts from a snapshot of the later one, and then blocks the version switch.
        int first = nodes().filter(node -> !others.contains(node)).findFirst().orElseThrow();
        snapshot(run, first);
        replace(run, first, earlier);
        replace(run, other, later);
        replace(run, last, later);
        run.require(
                nodes().allMatch(node -> metric(run, node, IN_FORCE) == before),
                "the version was switched while node " + first + " had the earlier build");

        replace(run, first, later);
        run.await("the version is switched", () -> nodes().allMatch(node -> metric(run, node, IN_FORCE) == next));
        log.accept("version " + before + " was in force, and version " + next + " is now");
        int node = run.followers().getFirst();
        snapshot(run, node);
        if (next > before) {
            tooLate(run, node);
        }
    }

    /**
     * After the switch, the earlier build must refuse the folder without changing it, and must also refuse it if the
     * version file is missing.
     */
    private void tooLate(ExchangeRun run, int node) {
        run.terminate(node);
        List<String> files = files(run.directory(node));
        refused(run, node, earlier, "A newer release wrote it");
        run.require(
                files(run.directory(node)).equals(files), "the earlier build has changed the folder of node " + node);
        run.require(
                run.directory(node).resolve(VersionFile.NAME).toFile().delete(),
                "node " + node + " has no file " + VersionFile.NAME);
        refused(run, node, earlier, "A newer release wrote it");
        start(run, node, later);
    }

    private void replace(ExchangeRun run, int node, CoreBuild build) {
        run.injectFault(
                "SIGTERM of " + (run.leader() == node ? "the leader" : "a follower"), () -> run.terminate(node));
        start(run, node, build);
    }

    private void start(ExchangeRun run, int node, CoreBuild build) {
        builds.put(ExchangeRun.name(node), build);
        run.restart(node);
        long target = metric(run, run.leader(), COMMANDS);
        run.await("node " + node + " has caught up", () -> metric(run, node, COMMANDS) > target);
        log.accept("node " + node + " runs " + build.name());
    }

    private void refused(ExchangeRun run, int node, CoreBuild build, String reason) {
        builds.put(ExchangeRun.name(node), build);
        List<String> lines = run.restartUntilEnd(node);
        lines.stream()
                .filter(line -> line.contains(reason))
                .reduce((first, second) -> second)
                .ifPresentOrElse(
                        line -> log.accept("node " + node + " with " + build.name() + " has ended: " + line),
                        () -> run.require(false, build.name() + " did not end with '" + reason + "': " + lines));
    }

    /**
     * A follower whose build differs from the leader's may skip snapshots, so this repeats the request until it has
     * one.
     */
    private static void snapshot(ExchangeRun run, int node) {
        long before = metric(run, node, SNAPSHOTS);
        run.await("node " + node + " has a snapshot", () -> {
            run.snapshot();
            run.sleep(1_000);
            return metric(run, node, SNAPSHOTS) > before;
        });
    }

    private static long metric(ExchangeRun run, int node, String name) {
        return (long) run.process(node).metric(name);
    }

    private static IntStream nodes() {
        return IntStream.range(0, ExchangeRun.NODES);
    }

    private static List<String> files(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.map(file -> file + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
