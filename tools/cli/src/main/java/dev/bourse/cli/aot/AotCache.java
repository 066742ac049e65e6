package dev.bourse.cli.aot;

import com.sun.management.OperatingSystemMXBean;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.standalone.trading.RunDefaults;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether {@code bourse run} trains the AOT cache, and runs the {@link Trainer} as its child. */
public final class AotCache {
    private static final Logger LOG = LoggerFactory.getLogger(AotCache.class);

    /** Memory besides this JVM's heap: the rest of this process, the training JVM, and the servers of both. */
    private static final long REQUIRED_MEMORY = 2_500L << 20;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The variables that locate PostgreSQL and Redis and decode file names. Settings and JVM options stay out. */
    private static final Pattern INHERITED =
            Pattern.compile("PATH|HOME|XDG_CACHE_HOME|BOURSE_POSTGRES|LD_LIBRARY_PATH|LANG|LC_.*");

    private AotCache() {}

    /**
     * Starts the training in the background, if the script has named a cache file and this JVM could not load it.
     *
     * @param given the settings that the user gave to this process
     */
    public static void trainIfMissing(Settings given) {
        String file = System.getProperty("bourse.aot.file");
        String flags = System.getProperty("bourse.aot.flags");
        if (file == null || flags == null || isLoaded(file)) {
            return;
        }
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        skipReason(given, memory - Runtime.getRuntime().maxMemory(), hasJavaAncestor())
                .ifPresentOrElse(
                        reason -> LOG.info("not training the AOT cache: {}", reason),
                        () -> start(trainer(file, JavaCommand.java(), flags, System.getProperty("java.class.path"))));
    }

    /** A JVM that rejects its cache does not fall back to the JDK's default archive, so it reports no sharing. */
    private static boolean isLoaded(String file) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().contains("-XX:AOTCache=" + file)
                && System.getProperty("java.vm.info", "").contains("sharing");
    }

    /** Maven, {@code ./bourse test}, {@code bench} and {@code chaos} are all JVMs, whatever they start in between. */
    static boolean hasJavaAncestor() {
        return Stream.iterate(
                        ProcessHandle.current().parent(),
                        Optional::isPresent,
                        process -> process.flatMap(ProcessHandle::parent))
                .flatMap(process -> process.flatMap(found -> found.info().command()).stream())
                .anyMatch(command -> ("/" + command).endsWith("/java"));
    }

    /** @param spareMemory the memory of the machine or container, minus the maximum heap of this JVM */
    static Optional<String> skipReason(Settings given, long spareMemory, boolean hasJavaAncestor) {
        if (hasJavaAncestor || given.flag("node.supervised", false)) {
            return Optional.of("a test or another program started this process");
        }
        if (!RunDefaults.market(given).simulated()) {
            return Optional.of("it would compete with a real market or a signal service for CPU and memory");
        }
        if (Stream.concat(EmbeddedPostgres.KEYS.stream(), Stream.of("redis.url"))
                .anyMatch(key -> given.secret(key).isPresent())) {
            return Optional.of("it needs a local PostgreSQL and Redis, and this process uses external servers");
        }
        if (spareMemory < REQUIRED_MEMORY) {
            return Optional.of("it needs %d MB of memory in addition to the heap, but only %d MB are available"
                    .formatted(REQUIRED_MEMORY >> 20, spareMemory >> 20));
        }
        return Optional.empty();
    }

    /** The command of a low-priority {@link Trainer}, with the arguments of its main method. */
    static ProcessBuilder trainer(String file, String java, String flags, String jar) {
        ProcessBuilder builder = new ProcessBuilder("nice");
        builder.command().addAll(JavaCommand.of(Trainer.class, "-Xmx32m", "-XX:TieredStopAtLevel=1"));
        builder.command().addAll(List.of(file, java, flags, jar));
        builder.environment().keySet().removeIf(INHERITED.asMatchPredicate().negate());
        return builder.redirectErrorStream(true);
    }

    private static void start(ProcessBuilder command) {
        Thread.ofPlatform().daemon().name("aot-training").start(() -> {
            try {
                Process trainer = ChildProcess.withoutLog(command);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(trainer), "stop-aot-training"));
                try (BufferedReader lines = trainer.inputReader()) {
                    lines.lines().forEach(line -> LOG.info("{}", line));
                }
            } catch (IOException | UncheckedIOException | IllegalStateException failed) {
                LOG.info("cannot train the AOT cache: {}", failed.toString());
            }
        });
    }

    private static void stop(Process trainer) {
        trainer.toHandle().destroy();
        Processes.awaitOrKill(trainer, STOP_TIMEOUT);
    }
}
