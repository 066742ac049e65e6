package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run of the simulation: the market opens, trades under faults, recovers, and is compared with the committed log.
 */
final class TradingRun {
    /** The time allowed for recovery after the last fault. It covers the longest timeouts and retry pauses in a row. */
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    private final World world;
    private final RaftModel raft;
    private final Builds builds;
    private final Traders traders;
    private final PostgresModel postgres;
    private final List<SimulatedGateway> gateways;
    private final List<FollowingGroup> groups = new ArrayList<>();
    private final List<FixBroker> brokers = new ArrayList<>();
    private boolean trading = true;

    /** @param fix whether FIX clients take the place of the readers */
    TradingRun(World world, Builds builds, boolean fix) {
        this.world = world;
        this.builds = builds;
        raft = new RaftModel(world, builds);
        traders = new Traders(world);
        postgres = new PostgresModel(world);
        FollowingGroup.Site site = new FollowingGroup.Site(world, raft, builds);
        gateways = List.of(new SimulatedGateway(site, "gateway-1", fix), new SimulatedGateway(site, "gateway-2", fix));
        groups.addAll(gateways);
        if (fix) {
            raft.hasArchive = world.chance(0.7);
            IntStream.rangeClosed(1, 2).forEach(account -> brokers.add(new FixBroker(world, raft, gateways, account)));
            return;
        }
        groups.add(HostedModel.marketData(site));
        groups.add(HostedModel.liveReports(site));
        groups.add(new SimulatedReporting(site, "reporting-1", postgres));
        groups.add(new SimulatedReporting(site, "reporting-2", postgres));
        groups.add(new SimulatedHistory(site));
    }

    void run() {
        groups.forEach(FollowingGroup::start);
        open();
        trade();
        brokers.forEach(FixBroker::act);
        TradingFaults faults = new TradingFaults(world, raft, builds, postgres, groups);
        faults.strikeFor(world.millis(10_000, 50_000));
        long calm = world.now();
        world.note("the faults have ended");
        await(
                () -> faults.hasUpgraded() && gateways.stream().allMatch(gateway -> gateway.hasAnsweredSince(calm)),
                () -> "the version in force is " + raft.log.view().version() + ", and gateways must answer",
                gateways);
        trading = false;
        brokers.forEach(FixBroker::finish);
        // Orders expire and auctions end by themselves, so the end can move.
        await(
                () -> groups.stream().allMatch(this::isComplete)
                        && brokers.stream().allMatch(FixBroker::isComplete),
                () -> "the last output is " + raft.log.lastOutput() + (brokers.isEmpty() ? "" : ", " + brokers),
                groups);
        raft.freeze();
        groups.forEach(FollowingGroup::verify);
        brokers.forEach(FixBroker::verify);
    }

    private void open() {
        SimulatedGateway gateway = gateways.getFirst();
        await(() -> gateway.model().isPresent(), () -> "the market must open", List.of(gateway));
        traders.opening().forEach(command -> gateway.submit(List.of(command)));
        world.runFor(Duration.ofSeconds(1));
    }

    /** Sends single commands, and sometimes a burst that fills a small window. */
    private void trade() {
        if (!trading) {
            return;
        }
        world.after(world.millis(0, 500), this::trade);
        SimulatedGateway gateway = world.oneOf(gateways);
        gateway.model().ifPresent(model -> {
            for (int left = world.chance(0.05) ? 12 : 1; left > 0; left--) {
                gateway.submit(Stream.generate(() ->
                                traders.next(model, gateway.process().clock().micros()))
                        .limit(world.chance(0.1) ? 2 : 1)
                        .toList());
            }
        });
    }

    private boolean isComplete(FollowingGroup group) {
        return group.isUp() && group.has(raft.log.lastOutput());
    }

    private void await(BooleanSupplier condition, Supplier<String> what, List<? extends FollowingGroup> awaited) {
        long end = world.now() + RECOVERY.toNanos();
        while (!condition.getAsBoolean()) {
            if (world.now() > end) {
                throw new AssertionError("no progress for " + RECOVERY.toSeconds() + " s: " + what.get() + ". "
                        + awaited.stream()
                                .filter(group -> trading || !isComplete(group))
                                .map(TradingRun::describe)
                                .collect(Collectors.joining(". ")));
            }
            world.runFor(Duration.ofMillis(200));
        }
    }

    private static String describe(FollowingGroup group) {
        return group.name + ": " + (group.isUp() ? group.failure().orElseGet(group::state) : "not running");
    }
}
