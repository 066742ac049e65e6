package dev.bourse.cli.supervise;

import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedRedis;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * {@code ./bourse start all}: runs a cluster of all groups on this machine. The exit code is 1 if the cluster cannot
 * start, and 2 if it was stopped because a process failed too often.
 */
public final class SuperviseCommand {
    /** Longer than the maximum time for all processes to end. */
    private static final long END_SECONDS = 20;
    /** The same interval as the probes in Kubernetes. */
    private static final long PROBE_MILLIS = 5_000;

    private static final List<String> USAGE = List.of(
            "usage: ./bourse start all [--groups=GROUP,...] [--GROUP=COUNT ...] [--logs=FOLDER] [--KEY=VALUE ...]",
            "",
            "  --groups=...   groups to start, default: data,state,classification,web,history",
            "  --state=3      number of processes of a group, default: 2, and 1 of history",
            "  --trading      adds an exchange of three nodes, its services, PostgreSQL and simulated traders",
            "  --logs=FOLDER  folder of the processes' logs, default: logs/cluster",
            "",
            "Settings of one group are passed to its processes only, all others to every process.",
            "management.port and web.port are the ports of the first process, the others get higher ones.",
            "The default of cluster.minimum is the majority of the processes.",
            "It starts a Redis server in redis.folder, unless redis.url names another.");

    private SuperviseCommand() {}

    /** Runs until the cluster has ended. */
    public static void main(String[] arguments) {
        int code = run(Arrays.asList(arguments), System.getenv(), System.out, System.err);
        System.exit(code);
    }

    private static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            USAGE.forEach(out::println);
            return 0;
        }
        SuperviseOptions options = SuperviseOptions.from(SettingSources.read(arguments, environment), environment);
        if (!options.faults().isEmpty()) {
            options.faults().forEach(fault -> err.println("bourse: " + fault));
            return 1;
        }
        try {
            PortCheck.requireFree(options.plan(), options.managementHost(), options.webHost());
            Optional<EmbeddedRedis> redis = options.redis().start();
            Map<String, String> secrets = new HashMap<>();
            redis.map(EmbeddedRedis::url)
                    .or(options.redis()::url)
                    .ifPresent(url -> secrets.put(SharedRedis.VARIABLE, url));
            options.database().ifPresent(database -> secrets.put(SharedDatabase.VARIABLE, database.start()));
            Supervisor supervisor = new Supervisor(
                    options.plan(),
                    new MemberProcesses(options.commands(), secrets, options.logs()),
                    RestartPolicy.Limits.DEFAULT,
                    new Random(),
                    new ConsoleEvents(out, Clock.SYSTEM, options.logs()),
                    new Liveness()::of,
                    PROBE_MILLIS);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(supervisor, redis), "end"));
            return supervisor.start().get();
        } catch (StartFailure invalid) {
            err.println("bourse: " + invalid.getMessage());
            return 1;
        } catch (InterruptedException | ExecutionException failed) {
            err.println("bourse: the supervisor failed: " + failed);
            return 1;
        }
    }

    /** Redis ends last, since the processes use it until their end. */
    private static void end(Supervisor supervisor, Optional<EmbeddedRedis> redis) {
        awaitEnd(supervisor);
        redis.ifPresent(EmbeddedRedis::close);
    }

    private static void awaitEnd(Supervisor supervisor) {
        try {
            supervisor.end().get(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException timedOut) {
            supervisor.kill();
        }
    }
}
