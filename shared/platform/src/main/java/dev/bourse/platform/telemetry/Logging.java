package dev.bourse.platform.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.joran.spi.ConsoleTarget;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.util.FileSize;
import dev.bourse.platform.config.StartFailure;
import java.io.PrintStream;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Configures the logging of a process. */
public final class Logging {
    /** Marks a warning that whoever starts the process must see, even if the log goes only to a file. */
    public static final Marker FOR_THE_TERMINAL = MarkerFactory.getMarker("terminal");

    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{30} - %msg%n";
    private static final int DAYS = 7;
    private static final String FILE_SIZE = "100MB";
    private static final String ALL_SIZE = "1GB";

    private Logging() {}

    /**
     * Replaces the configuration of all loggers at once.
     *
     * @throws StartFailure if the log file cannot be written
     */
    public static void configure(LoggingOptions options) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        set(options.levels());
        if (options.console()) {
            root.addAppender(console(context, options.format(), ConsoleTarget.SystemOut));
        } else {
            root.addAppender(terminal(context, new PrintStream(ConsoleTarget.SystemErr.getStream(), true, UTF_8)));
        }
        options.file().ifPresent(file -> root.addAppender(rolling(context, options, file.toString())));
    }

    /** Sets the levels of all loggers, while the process runs. */
    public static void set(LogLevels levels) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        context.getLoggerList().stream().filter(logger -> logger != root).forEach(logger -> logger.setLevel(null));
        root.setLevel(levels.all());
        if (Level.WARN.isGreaterOrEqual(levels.all())) {
            quietLibraries(context);
        }
        levels.single().forEach((logger, level) -> context.getLogger(logger).setLevel(level));
    }

    /** Drops the messages of connections until {@link #configure}. */
    public static void muteConnections() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        for (String logger : new String[] {"dev.bourse.platform.redis.RedisLink", "io.vertx"}) {
            context.getLogger(logger).setLevel(Level.OFF);
        }
    }

    /** Writes all buffered lines. Call it last in a process. */
    public static void stop() {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
    }

    /** Libraries log too much at level INFO. */
    private static void quietLibraries(LoggerContext context) {
        for (String library : new String[] {"com.hazelcast", "io.vertx", "io.netty"}) {
            context.getLogger(library).setLevel(Level.WARN);
        }
        // Netty warns if the machine has only a loopback interface, which is harmless.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        // Arrow logs the buffers that a damaged file leaves open, but the reader already reports the damage.
        context.getLogger("org.apache.arrow").setLevel(Level.OFF);
        // These loggers warn at each start about intended behaviour: no CP subsystem, no other members, and a gauge
        // that Vert.x registers again with each HTTP server.
        context.getLogger("io.micrometer.core.instrument.MeterRegistry").setLevel(Level.ERROR);
        context.getLogger("com.hazelcast.cp.CPSubsystem").setLevel(Level.ERROR);
        context.getLogger("com.hazelcast.instance.impl.Node").setLevel(Level.ERROR);
        // This one warns of each message that is under way while its partition is released, which the next owner gets
        // again. Its only other warning is for paused consumers, and Bourse pauses none.
        context.getLogger("io.vertx.core.eventbus.impl.MessageConsumerImpl").setLevel(Level.ERROR);
    }

    static AppenderBase<ILoggingEvent> terminal(LoggerContext context, PrintStream err) {
        AppenderBase<ILoggingEvent> terminal = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getMarkerList() != null && event.getMarkerList().contains(FOR_THE_TERMINAL)) {
                    err.println("bourse: warning: " + event.getFormattedMessage());
                }
            }
        };
        terminal.setContext(context);
        terminal.start();
        return terminal;
    }

    static ConsoleAppender<ILoggingEvent> console(
            LoggerContext context, LoggingOptions.Format format, ConsoleTarget target) {
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget(target.getName());
        console.setEncoder(encoder(context, format));
        console.start();
        return console;
    }

    private static RollingFileAppender<ILoggingEvent> rolling(
            LoggerContext context, LoggingOptions options, String file) {
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        appender.setFile(file);
        SizeAndTimeBasedRollingPolicy<ILoggingEvent> policy = new SizeAndTimeBasedRollingPolicy<>();
        policy.setContext(context);
        policy.setParent(appender);
        policy.setFileNamePattern(file + ".%d{yyyy-MM-dd}.%i.gz");
        policy.setMaxFileSize(FileSize.valueOf(FILE_SIZE));
        policy.setTotalSizeCap(FileSize.valueOf(ALL_SIZE));
        policy.setMaxHistory(DAYS);
        policy.start();
        appender.setRollingPolicy(policy);
        appender.setEncoder(encoder(context, options.format()));
        appender.start();
        if (!appender.isStarted()) {
            throw new StartFailure("the log " + file + " cannot be written, choose another with --log.file=FILE");
        }
        return appender;
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext context, LoggingOptions.Format format) {
        return switch (format) {
            case TEXT -> {
                PatternLayoutEncoder encoder = new PatternLayoutEncoder();
                encoder.setContext(context);
                encoder.setPattern(PATTERN);
                encoder.start();
                yield encoder;
            }
            case JSON -> {
                JsonEncoder encoder = new JsonEncoder();
                // By default, a message and its arguments are separate fields, so a search for the full text fails.
                encoder.setWithFormattedMessage(true);
                encoder.setWithMessage(false);
                encoder.setWithArguments(false);
                encoder.setWithContext(false);
                encoder.setContext(context);
                encoder.start();
                yield encoder;
            }
        };
    }
}
