package dev.bourse.platform.launch;

import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.cluster.HazelcastClock;
import dev.bourse.platform.config.Plugins;
import dev.bourse.platform.config.Setting;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.config.store.ConfigurationOptions;
import dev.bourse.platform.config.store.ProcessConfiguration;
import dev.bourse.platform.file.VersionFile;
import dev.bourse.platform.telemetry.LogLevels;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.time.Clock;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a process. It reads the settings, starts the groups, and stops them in order after SIGINT or SIGTERM. If the
 * process cannot start, it prints each fault as one line to standard error and exits with code 1. If it cannot go on
 * later, it says why and exits with code 3.
 */
public final class Application {
    /** What {@link #start} returns in place of an exit code if the process has started. */
    public static final int RUNNING = -1;

    /** The exit code of a process that has started and cannot go on. */
    public static final int CANNOT_GO_ON = 3;

    private static final String ROOT = "bourse.root";

    /**
     * Maximum time to stop. It is longer than the release timeout of partitions and shorter than the grace period of
     * Kubernetes.
     */
    private static final long STOP_SECONDS = 15;
    /** Maximum time to stop if all processes stop, so that no partition is handed over. */
    private static final long END_SECONDS = 4;
    /** Time to wait for the supervisor's message that all processes stop. */
    private static final long SUPERVISOR_MILLIS = 300;

    private static final long PROGRESS_MILLIS = 100;

    private final Group[] groups;
    private final PrintStream out;
    private final PrintStream err;
    private final Clock clock;

    /** Stops the process once it has started. */
    private volatile Runnable stopping = () -> {};

    private volatile boolean ending;

    Application(PrintStream out, PrintStream err, Clock clock, Group... groups) {
        this.clock = clock;
        this.groups = groups;
        this.out = out;
        this.err = err;
    }

    /** Runs groups in this process until it is stopped. It is all that the {@code main} of a group's jar does. */
    public static void main(String[] arguments, Group... groups) {
        int code = start(List.of(arguments), groups);
        if (code != RUNNING) {
            System.exit(code);
        }
    }

    /** Starts groups in this process, and returns {@link #RUNNING} or an exit code. Blocks. */
    public static int start(List<String> arguments, Group... groups) {
        return start(arguments, Clock.SYSTEM, groups);
    }

    /** The same with another clock for the groups, such as one whose days are short. */
    public static int start(List<String> arguments, Clock clock, Group... groups) {
        prepareLibraries();
        Application application = new Application(System.out, System.err, clock, groups);
        Runtime.getRuntime().addShutdownHook(new Thread(application::end, "stop"));
        return application.run(arguments.toArray(String[]::new), System.getenv());
    }

    private void end() {
        ending = true;
        stopping.run();
        Logging.stop();
        Arrays.stream(groups).forEach(Group::release);
    }

    /** Call it before Vert.x or Hazelcast is used. */
    public static void prepareLibraries() {
        // Hazelcast's futures run in the common pool. With a parallelism of 1, each of them would start a new thread.
        if (System.getProperty("java.util.concurrent.ForkJoinPool.common.parallelism") == null) {
            ForkJoinPool.commonPool().setParallelism(2);
        }
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.SLF4JLogDelegateFactory");
        System.setProperty("hazelcast.logging.type", "slf4j");
        // Netty makes the ids of its channels from a network card, and warns without one. No id leaves the process.
        System.setProperty("io.netty.machineId", "02:00:00:00:00:01");
        HazelcastClock.install();
    }

    /** The folder of the script {@code bourse}, which it names in a system property, or else the working folder. */
    public static Path root() {
        return Path.of(System.getProperty(ROOT, "."));
    }

    /** The cluster.xml next to the start script overrides the one in the jar, so that a change needs no rebuild. */
    public static void provideClusterXml(Settings settings) {
        Path clusterXml = root().resolve("cluster.xml");
        if (System.getProperty(ROOT) != null && Files.exists(clusterXml)) {
            settings.provide("cluster.config", clusterXml.toString());
        }
    }

    /** Explains all settings of a process with these groups. */
    public static String help(Group... groups) {
        StringBuilder help = new StringBuilder(
                "Set these as --key=value, as BOURSE_KEY=value in the environment, or in a file (--config"
                        + " FILE). Shared settings can also be set for all processes with './bourse config set'.\n");
        for (Setting setting : settings(List.of(), Map.of(), groups).declared()) {
            help.append("\n--" + setting.key() + "=" + setting.fallback() + "\n");
            help.append(setting.meaning().isEmpty() ? "" : "    " + setting.meaning() + "\n");
            help.append("    allowed: " + setting.allowed() + "\n");
            help.append(Setting.isShared(setting.key()) ? "    can be shared\n" : "");
        }
        return help.toString();
    }

    /** The faults in the settings of a process with these groups, one sentence each. */
    public static List<String> faults(List<String> arguments, Map<String, String> environment, Group... groups) {
        return settings(arguments, environment, groups).faults();
    }

    /** The settings of a process with these groups, after all options were read and checked. */
    public static Settings settings(List<String> arguments, Map<String, String> environment, Group... groups) {
        return checked(SettingSources.read(arguments, environment), groups);
    }

    private static Settings checked(SettingSources sources, Group... groups) {
        Settings settings = Settings.of(sources);
        check(settings, groups);
        return settings;
    }

    /** Reads all settings of a process with these groups, and adds their faults to the settings. */
    public static void check(Settings settings, Group... groups) {
        ProcessOptions.from(settings, groups);
        for (Group group : groups) {
            group.check(settings);
        }
    }

    /** Prints a line for the user on standard error. Unlike a logger, it works before logging is configured. */
    public static void tell(String line) {
        System.err.println("bourse: " + line);
    }

    /**
     * Rejects the files of an unsupported data version before any server or group has changed them. Blocks.
     *
     * @throws StartFailure with instructions for the operator
     */
    public static void checkData(Settings settings, Group... groups) {
        try {
            for (Group group : groups) {
                group.checkData(settings);
            }
        } catch (VersionException unsupported) {
            throw new StartFailure(unsupported.getMessage() + ". Nothing was changed", unsupported);
        }
        settings.text("log.folder").map(Path::of).ifPresent(VersionFile::require);
    }

    /** Returns the exit code, or {@link #RUNNING} if the process has started. */
    int run(String[] arguments, Map<String, String> environment) {
        List<String> given = Arrays.asList(arguments);
        if (given.contains("--help") || given.contains("-h")) {
            out.print(help(groups));
            return 0;
        }
        SettingSources sources = SettingSources.read(given, environment);
        provideClusterXml(Settings.of(sources));
        Optional<ProcessConfiguration> configuration;
        Settings settings;
        try {
            Plugins.installed();
            checkData(Settings.of(sources), groups);
            configuration = configuration(Settings.of(sources));
            settings = checked(
                    configuration
                            .map(shared ->
                                    sources.withShared(shared.start().join().values()))
                            .orElse(sources),
                    groups);
        } catch (StartFailure failure) {
            err.println("bourse: " + failure.getMessage());
            return 1;
        }
        List<String> faults = settings.faults();
        if (!faults.isEmpty()) {
            faults.forEach(fault -> err.println("bourse: " + fault));
            configuration.ifPresent(ProcessConfiguration::close);
            return 1;
        }
        return start(ProcessOptions.from(settings, groups), settings, configuration);
    }

    /** Connects to the shared configuration, if the settings name a Redis server or a group starts one. */
    private Optional<ProcessConfiguration> configuration(Settings settings) {
        for (Group group : groups) {
            group.prepare(settings);
        }
        ConfigurationOptions options = ConfigurationOptions.from(settings);
        // Logging is not configured yet, so mute the connection's messages until it is.
        options.redis().ifPresent(redis -> Logging.muteConnections());
        return options.redis().map(redis -> ProcessConfiguration.open(redis, options.copy()));
    }

    private int start(ProcessOptions options, Settings settings, Optional<ProcessConfiguration> configuration) {
        try {
            Logging.configure(options.logging());
        } catch (StartFailure unwritable) {
            err.println("bourse: " + unwritable.getMessage());
            return 1;
        }
        Logger log = LoggerFactory.getLogger(Application.class);
        logSettings(options, settings, log);
        configuration.ifPresent(shared -> log.info("configuration: {}", shared.source()));
        RunningProcess process = new RunningProcess(options, settings, configuration, clock, groups);
        Watchdog.watchThreads(process.health());
        // It also watches the start, which would otherwise wait for ever for a part that has failed.
        Runnable unwatch = Watchdog.start(process.health(), why -> cannotGoOn(why, log));
        Optional<Supervision> supervision = options.supervised() ? Optional.of(supervise()) : Optional.empty();
        try {
            await(process, options.logging().console() ? log::info : out::println);
        } catch (InterruptedException | ExecutionException | RuntimeException failure) {
            unwatch.run();
            // A signal takes the servers away from the start, which is no fault.
            err.println("bourse: " + (ending ? "stopped during startup" : userMessage(failure, log)));
            stop(process, false, log);
            return 1;
        }
        stopping = () -> stop(process, supervision.map(Application::allStop).orElse(false), log);
        process.settings().follow(LogLevels::from, Logging::set);
        configuration.ifPresent(
                shared -> shared.follow(process.settings().live(), process.name(), next -> check(next, groups)));
        long millis = ManagementFactory.getRuntimeMXBean().getUptime();
        String management = process.managementAddress().orElse("-");
        log.info("up after {} ms, management at http://{}", millis, management);
        if (!options.logging().console()) {
            out.println("Bourse is up after " + millis + " ms. Press Ctrl-C to stop.");
        }
        for (Group group : groups) {
            group.announcement().ifPresent(out::println);
        }
        if (!options.logging().console()) {
            options.logging()
                    .file()
                    .ifPresent(file -> out.println("Settings, ports and logs are in " + file.toAbsolutePath()));
        }
        return RUNNING;
    }

    private void logSettings(ProcessOptions options, Settings settings, Logger log) {
        log.info(
                "settings:{}",
                settings.effective().stream().map(line -> "\n  " + line).collect(Collectors.joining()));
        for (String warning : settings.warnings()) {
            log.warn("{}", warning);
            if (!options.logging().console()) {
                err.println("bourse: warning: " + warning);
            }
        }
    }

    /** Starts the process. Another thread reports the progress, because a group may block this one. */
    private static void await(RunningProcess process, Consumer<String> lines)
            throws InterruptedException, ExecutionException {
        StartProgress progress = new StartProgress(lines);
        try (ScheduledExecutorService reporter = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("start-progress").daemon().factory())) {
            long began = Clock.SYSTEM.monotonicMillis();
            ScheduledFuture<?> reports = reporter.scheduleWithFixedDelay(
                    () -> progress.update(
                            Clock.SYSTEM.monotonicMillis() - began, process.startStep(), process.awaited()),
                    PROGRESS_MILLIS,
                    PROGRESS_MILLIS,
                    TimeUnit.MILLISECONDS);
            try {
                process.start().toCompletionStage().toCompletableFuture().get();
            } finally {
                reports.cancel(false);
            }
        }
    }

    private void cannotGoOn(String why, Logger log) {
        log.error("fatal error: {}", why);
        err.println("bourse: fatal error: " + why);
        System.exit(CANNOT_GO_ON);
    }

    /** The message for the user. Only unexpected failures are logged with a stack trace. */
    private static String userMessage(Throwable failure, Logger log) {
        Throwable cause = failure;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof StartFailure) {
            return String.valueOf(cause.getMessage());
        }
        log.error("cannot start the process", cause);
        return "cannot start: " + String.valueOf(cause).lines().findFirst().orElse("") + ", see the log for details";
    }

    /** Stops this process if the supervisor requests it or has ended. */
    private static Supervision supervise() {
        return Supervision.of(System.in, () -> System.exit(0));
    }

    /** Whether all processes stop. A signal alone does not show that, because a terminal sends it to each process. */
    private static boolean allStop(Supervision supervision) {
        try {
            supervision.ended().get(SUPERVISOR_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException onlyThisOne) {
            return false;
        } catch (InterruptedException | ExecutionException unknown) {
            return true;
        }
    }

    private static void stop(RunningProcess process, boolean all, Logger log) {
        long seconds = all ? END_SECONDS : STOP_SECONDS;
        try {
            (all ? process.end() : process.stop())
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(seconds, TimeUnit.SECONDS);
            log.info("ended");
        } catch (TimeoutException late) {
            log.warn("the process did not stop completely within {} s", seconds);
        } catch (InterruptedException | ExecutionException failure) {
            log.warn("the process stopped with a failure", failure);
        }
        Logging.stop();
    }
}
