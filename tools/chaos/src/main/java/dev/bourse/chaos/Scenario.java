package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * A fault scenario for the cluster.
 *
 * @param name name on the command line
 * @param needs requirements for the machine
 * @param start injects faults while processes start, before there are ticks
 * @param script injects faults while ticks arrive
 */
record Scenario(String name, Needs needs, Consumer<ScenarioRun> start, Consumer<ScenarioRun> script) {
    private static final long DOWN_MILLIS = 2_000;
    private static final long FROZEN_MILLIS = 9_000;
    /** The other members wait for heartbeats for 5 s. One pause is shorter, the other slightly longer. */
    private static final long SHORT_MILLIS = 4_000;

    private static final long SLIGHTLY_LONGER_MILLIS = 5_600;

    private static final long DISCONNECTED_MILLIS = 15_000;
    private static final long WATERMARK_MILLIS = 8_000;
    private static final int HUNDRED = 100;

    /** Average time between a restart and the next kill. */
    private static final long SOAK_MILLIS = 20_000;

    /** A scenario without faults during the start. */
    Scenario(String name, Needs needs, Consumer<ScenarioRun> script) {
        this(name, needs, starting -> {}, script);
    }

    /** Requirements of a scenario for the machine. */
    enum Needs {
        NOTHING,
        NETWORK,
        DISK,
        PYTHON,
        ONNX,
        VENUES
    }

    /** All scenarios. */
    static List<Scenario> all(long seed) {
        List<Scenario> all = new ArrayList<>();
        all.add(new Scenario("calm", Needs.NOTHING, run -> run.awaitShare(1)));
        for (String group : List.of("data", "state", "classification", "web")) {
            all.add(new Scenario("kill-" + group, Needs.NOTHING, run -> kill(run, group)));
        }
        all.add(new Scenario("kill-python", Needs.PYTHON, StoredEngine::awaitInUse, Scenario::killPython));
        all.add(new Scenario("kill-onnx", Needs.ONNX, StoredEngine::awaitInUse, run -> kill(run, "classification")));
        all.add(new Scenario("kill-venue-feed", Needs.VENUES, Scenario::killVenueFeed));
        all.add(new Scenario("kill-random", Needs.NOTHING, run -> killAtRandom(run, new Random(seed))));
        for (String group : List.of("data", "state", "classification")) {
            all.add(new Scenario("freeze-" + group, Needs.NOTHING, run -> freeze(run, group)));
        }
        all.add(new Scenario("freeze-at-start", Needs.NOTHING, Scenario::freezeAtStart, run -> run.awaitShare(1)));
        all.add(new Scenario("freeze-failover", Needs.NOTHING, Scenario::freezeInFailover));
        all.add(new Scenario("freeze-twice", Needs.NOTHING, Scenario::freezeTwice));
        all.add(new Scenario("cut", Needs.NETWORK, Scenario::disconnect));
        all.add(new Scenario("full-disk", Needs.DISK, Scenario::fillDisk));
        all.add(new Scenario("rolling-restart", Needs.NOTHING, Scenario::restartAll));
        all.add(new Scenario("grow-and-shrink", Needs.NOTHING, Scenario::growAndShrink));
        all.add(new Scenario("kill-hundred", Needs.NOTHING, Scenario::killHundred));
        all.add(new Scenario("soak", Needs.NOTHING, run -> soak(run, new Random(seed))));
        return List.copyOf(all);
    }

    /** Kills one process of each group in the same cluster, without restarting it. Short enough for a test. */
    static Scenario brief() {
        return new Scenario("brief", Needs.NOTHING, run -> {
            for (String name : List.of("state-1", "data-1", "classification-1", "web-1")) {
                run.injectFault("SIGKILL " + GroupName.of(name), () -> run.kill(name));
                run.remove(name);
            }
        });
    }

    /** The reason why the scenario cannot run on this machine, empty if it can. */
    Optional<String> impossible(Path folder) {
        return switch (needs) {
            case NOTHING, ONNX, VENUES -> Optional.empty();
            case PYTHON ->
                Program.run("python3", "-V").code() == 0 ? Optional.empty() : Optional.of("python3 is missing");
            case NETWORK ->
                TwoMachines.possible() ? Optional.empty() : Optional.of("only root can create network namespaces");
            case DISK ->
                SmallDisk.possible(folder) ? Optional.empty() : Optional.of("only root can mount a small disk");
        };
    }

    /**
     * The heartbeat timeout of the cluster in seconds. Scenarios that depend on it use the value of
     * {@code cluster.xml}. The others use a longer one, because nine processes that start at the same time may miss
     * heartbeats.
     */
    int heartbeatTimeoutSeconds() {
        return name.startsWith("freeze") || needs == Needs.NETWORK ? 5 : 30;
    }

    TestEnvironment environment(Path folder) throws IOException {
        return switch (needs) {
            case NOTHING -> TestEnvironment.PLAIN;
            case PYTHON -> new StoredEngine(folder, PythonEngine.write(folder));
            case ONNX -> new StoredEngine(folder, StoredEngine.writeModel(folder));
            case VENUES -> new ReplayedVenues(folder);
            case NETWORK -> new TwoMachines();
            case DISK -> new SmallDisk(folder.resolve("disk"));
        };
    }

    private static void kill(ScenarioRun run, String group) {
        run.awaitShare(0.1);
        killAndRestart(run, group + "-1");
        run.awaitShare(0.5);
        killAndRestart(run, group + "-2");
    }

    /** Kills the process of an engine, freezes its successor, and then kills the JVM that runs the third one. */
    private static void killPython(ScenarioRun run) {
        run.awaitShare(0.1);
        for (String signal : List.of("KILL", "STOP")) {
            run.injectFault("SIG" + signal + " Python", () -> PythonEngine.replace(run, signal));
        }
        killAndRestart(run, PythonEngine.host(run));
    }

    /** Ends when the watermark has passed the last tick, so that the derived topics have their last values. */
    private static void killVenueFeed(ScenarioRun run) {
        kill(run, "data");
        run.awaitShare(1);
        run.sleep(WATERMARK_MILLIS);
    }

    private static void killAndRestart(ScenarioRun run, String name) {
        run.awaitRecovery();
        run.injectFault("SIGKILL " + GroupName.of(name), () -> run.kill(name));
        run.restart(name);
    }

    private static void killAtRandom(ScenarioRun run, Random random) {
        List<String> names = run.processes().names();
        for (double share = 0.1; share < 0.9; share += 0.2) {
            run.awaitShare(share);
            killAndRestart(run, names.get(random.nextInt(names.size())));
        }
    }

    /** Kills one process after another while there are ticks. */
    private static void killHundred(ScenarioRun run) {
        run.awaitShare(0.01);
        List<String> names = run.processes().names();
        for (int kill = 0; kill < HUNDRED && run.isBefore(0.97); kill++) {
            killAndRestart(run, names.get(kill % names.size()));
        }
    }

    private static void freeze(ScenarioRun run, String group) {
        run.awaitShare(0.1);
        freeze(run, group + "-1", FROZEN_MILLIS);
    }

    /** The other processes continue without a process that just joined, while further ones join. */
    private static void freezeAtStart(ScenarioRun run) {
        String name = "state-1";
        run.awaitJoined(name);
        run.processes().get(name).signal("STOP");
        run.sleep(SLIGHTLY_LONGER_MILLIS);
        run.processes().get(name).signal("CONT");
    }

    /** A pause that is too short for a removal from the cluster, during a failover. */
    private static void freezeInFailover(ScenarioRun run) {
        run.awaitShare(0.1);
        run.injectFault("SIGKILL state, SIGSTOP data", () -> {
            run.kill("state-1");
            run.processes().get("data-1").signal("STOP");
            run.sleep(SHORT_MILLIS);
            run.processes().get("data-1").signal("CONT");
        });
        run.restart("state-1");
    }

    /** The second pause starts while the cluster may still handle the first one. */
    private static void freezeTwice(ScenarioRun run) {
        freeze(run, "state-1", SLIGHTLY_LONGER_MILLIS);
        freeze(run, "data-1", FROZEN_MILLIS);
    }

    private static void freeze(ScenarioRun run, String name, long millis) {
        run.injectFault("SIGSTOP " + GroupName.of(name), () -> {
            run.processes().get(name).signal("STOP");
            run.sleep(millis);
            run.processes().get(name).signal("CONT");
        });
        run.awaitReady(name);
    }

    private static void disconnect(ScenarioRun run) {
        run.awaitShare(0.1);
        if (run.environment() instanceof TwoMachines machines) {
            run.injectFault("network disconnected", () -> {
                machines.disconnect();
                run.sleep(DISCONNECTED_MILLIS);
            });
            run.injectFault("network reconnected", machines::reconnect);
            run.processes().names().forEach(run::awaitReady);
        }
    }

    private static void fillDisk(ScenarioRun run) {
        run.awaitShare(0.1);
        if (run.environment() instanceof SmallDisk disk) {
            run.injectFault("full disk", disk::fill);
            run.awaitShare(0.6);
            run.injectFault("disk freed", disk::empty);
        }
    }

    private static void restartAll(ScenarioRun run) {
        run.awaitShare(0.05);
        for (String name : run.processes().names()) {
            run.injectFault("clean restart", () -> run.terminate(name));
            run.sleep(DOWN_MILLIS);
            run.restart(name);
        }
    }

    /**
     * Kills the second process of a random group again and again while there are ticks. The first processes keep
     * running and show how much memory they need over time.
     */
    private static void soak(ScenarioRun run, Random random) {
        ResourceTrend trend = new ResourceTrend();
        run.awaitShare(0.02);
        while (run.isBefore(0.97)) {
            trend.add(run.processes().sample());
            killAndRestart(run, ScenarioRun.GROUPS.get(random.nextInt(ScenarioRun.GROUPS.size())) + "-2");
            run.sleep(random.nextLong(SOAK_MILLIS / 2, SOAK_MILLIS * 3 / 2));
        }
        trend.report().forEach(run::report);
    }

    private static void growAndShrink(ScenarioRun run) {
        run.awaitShare(0.05);
        for (String group : ScenarioRun.GROUPS) {
            run.injectFault("joins", () -> {
                run.start(group + "-3");
                run.awaitReady(group + "-3");
            });
        }
        for (String group : ScenarioRun.GROUPS) {
            run.injectFault("leaves", () -> run.terminate(group + "-1"));
            run.remove(group + "-1");
        }
    }
}
