package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fault scenario for the cluster.
 *
 * @param name name on the command line
 * @param needs requirements for the machine
 * @param seconds the time that the faults of a short run need on two idle processors
 * @param start injects faults while processes start, before there are ticks
 * @param script injects faults while ticks arrive
 */
record Scenario(String name, Needs needs, int seconds, Consumer<ScenarioRun> start, Consumer<ScenarioRun> script) {

    private static final long FROZEN_MILLIS = 9_000;
    /** The other members wait for heartbeats for 5 s. */
    private static final long SLIGHTLY_LONGER_MILLIS = 5_600;

    private static final int HUNDRED = 100;

    /** A scenario without faults during the start. */
    Scenario(String name, Needs needs, int seconds, Consumer<ScenarioRun> script) {
        this(name, needs, seconds, starting -> {}, script);
    }

    /** Requirements of a scenario for the machine. */
    enum Needs {
        NOTHING,
        ZONES,
        PYTHON,
        ONNX,
        VENUES
    }

    /** All scenarios. */
    static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>();
        all.add(new Scenario("calm", Needs.NOTHING, 5, run -> {}));
        for (String group : List.of("data", "state", "classification", "web")) {
            all.add(new Scenario("kill-" + group, Needs.NOTHING, 30, run -> kill(run, group)));
        }
        all.add(new Scenario("kill-python", Needs.PYTHON, 25, StoredEngine::awaitInUse, Scenario::killPython));
        all.add(new Scenario(
                "kill-onnx", Needs.ONNX, 30, StoredEngine::awaitInUse, run -> kill(run, "classification")));
        all.add(new Scenario("kill-venue-feed", Needs.VENUES, 30, run -> kill(run, "data")));
        for (String group : List.of("data", "state", "classification")) {
            all.add(new Scenario("freeze-" + group, Needs.NOTHING, 18, run -> freeze(run, group)));
        }
        all.add(new Scenario("freeze-at-start", Needs.NOTHING, 5, Scenario::freezeAtStart, run -> {}));
        all.add(new Scenario("lost-zone", Needs.ZONES, 70, Scenario::loseZones));
        all.add(new Scenario("rolling-restart", Needs.NOTHING, 48, Scenario::restartAll));
        all.add(new Scenario("grow-and-shrink", Needs.NOTHING, 75, Scenario::growAndShrink));
        all.add(new Scenario("kill-hundred", Needs.NOTHING, 20, Scenario::killHundred));
        all.add(new Scenario("soak", Needs.NOTHING, 20, Scenario::soak));
        return List.copyOf(all);
    }

    /** Kills one process of each group in the same cluster, without restarting it. Short enough for a test. */
    static Scenario brief() {
        return new Scenario("brief", Needs.NOTHING, 20, run -> {
            for (String name : List.of("state-1", "data-1", "classification-1", "web-1")) {
                run.injectFault("SIGKILL " + GroupName.of(name), () -> run.kill(name));
                run.remove(name);
            }
        });
    }

    /** Runs the scenario in a new cluster. */
    ScenarioResult run(RunContext context) throws IOException, ExecutionException, InterruptedException {
        Path clusterXml = clusterXml(context.folder());
        try (TestEnvironment environment = environment(context.folder(), clusterXml);
                ScenarioRun run = new ScenarioRun(context, clusterXml, environment)) {
            start.accept(run);
            run.startFeed(seconds);
            script.accept(run);
            ScenarioResult result = run.result();
            context.report(result.summary());
            return result;
        }
    }

    /** The reason why the scenario cannot run on this machine, empty if it can. */
    Optional<String> impossible() {
        return switch (needs) {
            case NOTHING, ONNX, VENUES -> Optional.empty();
            case PYTHON ->
                Program.run("python3", "-V").code() == 0 ? Optional.empty() : Optional.of("python3 is missing");
            case ZONES ->
                ThreeMachines.possible() ? Optional.empty() : Optional.of("only root can create network namespaces");
        };
    }

    /**
     * Writes the repository's {@code cluster.xml} with the time after which a silent member is removed. Scenarios that
     * depend on it keep its value. The others use a longer one, because nine processes that start at the same time may
     * miss heartbeats.
     */
    private Path clusterXml(Path folder) throws IOException {
        int timeoutSeconds = name.startsWith("freeze") || needs == Needs.ZONES ? 5 : 30;
        Matcher timeout = Pattern.compile("(<property name=\"hazelcast.max.no.heartbeat.seconds\">)\\d+<")
                .matcher(Files.readString(Application.root().resolve("cluster.xml")));
        if (!timeout.find()) {
            throw new IOException("cluster.xml does not set hazelcast.max.no.heartbeat.seconds");
        }
        return Files.writeString(folder.resolve("cluster.xml"), timeout.replaceFirst("$1" + timeoutSeconds + "<"));
    }

    private TestEnvironment environment(Path folder, Path clusterXml) throws IOException {
        return switch (needs) {
            case NOTHING -> TestEnvironment.PLAIN;
            case PYTHON -> new StoredEngine(folder, PythonEngine.write(folder));
            case ONNX -> new StoredEngine(folder, StoredEngine.writeModel(folder));
            case VENUES -> new ReplayedVenues();
            case ZONES -> new ProductionZones(folder, clusterXml);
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

    private static void killAndRestart(ScenarioRun run, String name) {
        run.awaitRecovery();
        run.injectFault("SIGKILL " + GroupName.of(name), () -> run.kill(name));
        run.restart(name);
    }

    /** Kills one process after another while there are ticks. Each is of another group than the one before. */
    private static void killHundred(ScenarioRun run) {
        run.awaitShare(0.01);
        int groups = ScenarioRun.GROUPS.size();
        int kill = 0;
        do {
            killAndRestart(run, ScenarioRun.GROUPS.get(kill % groups) + "-" + (kill / groups % 2 + 1));
        } while (++kill < HUNDRED && run.recoversInTime());
    }

    private static void freeze(ScenarioRun run, String group) {
        run.awaitShare(0.1);
        String name = group + "-1";
        run.injectFault("SIGSTOP " + group, () -> {
            run.processes().get(name).signal("STOP");
            run.sleep(FROZEN_MILLIS);
            run.processes().get(name).signal("CONT");
        });
        run.awaitReady(name);
    }

    /** Freezes a process that has just joined. The others must continue without it while more processes join. */
    private static void freezeAtStart(ScenarioRun run) {
        String name = "state-1";
        run.awaitJoined(name);
        run.processes().get(name).signal("STOP");
        run.sleep(SLIGHTLY_LONGER_MILLIS);
        run.processes().get(name).signal("CONT");
    }

    /**
     * Loses the zone with the oldest member twice. The first zone keeps running behind a network partition, and
     * returns. The second zone loses power, so its connections are never closed, and it does not return.
     */
    private static void loseZones(ScenarioRun run) {
        if (run.environment() instanceof ProductionZones zones) {
            List<String> isolated = oldestZone(run);
            run.injectFault("zone isolated", () -> zones.disconnect(isolated.getFirst()));
            for (String name : run.processes().names()) {
                if (!isolated.contains(name)) {
                    run.awaitReady(name);
                }
            }
            run.injectFault("zone reconnected", () -> {
                zones.reconnect(isolated.getFirst());
                run.await("the zone has rejoined", () -> run.members().containsAll(isolated));
                run.awaitRecovery();
            });
            List<String> lost = oldestZone(run);
            run.injectFault("zone lost", () -> {
                zones.disconnect(lost.getFirst());
                lost.forEach(run::kill);
                lost.forEach(run::remove);
            });
        }
    }

    private static List<String> oldestZone(ScenarioRun run) {
        String oldest = run.members().getFirst();
        if (oldest.equals(ScenarioRun.OBSERVER)) {
            throw new Verdict.Abort(Verdict.Kind.NONE, "the observer became the oldest member, but is in no zone");
        }
        run.report("the oldest member is " + oldest);
        return run.processes().names().stream()
                .filter(name -> ProductionZones.zoneOf(name) == ProductionZones.zoneOf(oldest))
                .toList();
    }

    private static void restartAll(ScenarioRun run) {
        run.awaitShare(0.05);
        for (String name : run.processes().names()) {
            if (name.endsWith("-1") || !run.context().size().isShort()) {
                run.injectFault("clean restart", () -> run.terminate(name));
                run.restart(name);
            }
        }
    }

    /**
     * Kills the second process of a random group again and again while there are ticks. The first processes keep
     * running and show how much memory they need over time.
     */
    private static void soak(ScenarioRun run) {
        Random random = new Random(run.context().seed());
        int pauseMillis = run.context().size().choose(20_000, 500);
        ResourceTrend trend = new ResourceTrend();
        run.awaitShare(0.02);
        do {
            trend.add(run.processes().sample());
            killAndRestart(run, ScenarioRun.GROUPS.get(random.nextInt(ScenarioRun.GROUPS.size())) + "-2");
            run.sleep(random.nextLong(pauseMillis / 2, pauseMillis * 3L / 2));
        } while (run.recoversInTime());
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
