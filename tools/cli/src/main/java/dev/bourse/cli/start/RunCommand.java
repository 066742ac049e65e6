package dev.bourse.cli.start;

import dev.bourse.cli.aot.AotCache;
import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.cli.site.LastStart;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.standalone.StandaloneApplication;
import dev.bourse.standalone.participants.ParticipantsOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code bourse run}: runs all groups in this process. */
@Command(
        name = "run",
        exitCodeOnInvalidInput = 1,
        customSynopsis = {
            "bourse run [--market=FILE] [--feed=FILE] [--KEY=VALUE...]",
            "       bourse run [--scenario=FILE] [--seed=NUMBER] [--symbols=LIST] [--speed=FACTOR]",
            "       bourse run --replay=FILE... [--symbols=LIST] [--speed=FACTOR]"
        },
        description = {
            "Run an exchange, simulated traders and the signal pipeline in one process.",
            "Use --market FILE to run a real market, with the assets, instruments, fees and calendar in"
                    + " that file and no simulation.",
            "Use --data.feed=coinbase:BTC-USD to analyse live data from coinbase, binance or kraken."
                    + " Separate multiple symbols with +. The exit code is 1 if startup fails, and 3 after a fatal"
                    + " exchange error."
        })
public final class RunCommand implements Callable<Integer>, RunsGroups {
    private static final BigDecimal MAX_SPEED = BigDecimal.valueOf(1_000);

    @Option(names = "--feed", paramLabel = "FILE", description = "Analyse the ticks in this file or directory.")
    private @Nullable Path feed;

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Replay an order book recording into the exchange instead of running simulated traders.")
    private List<Path> replay = new ArrayList<>();

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "Scenario file that defines the stocks, simulated traders and events.")
    private @Nullable Path scenario;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description = "Random seed for the simulated traders (default: 0, which picks a secret seed).")
    private @Nullable Long seed;

    @Option(names = "--symbols", paramLabel = "LIST", description = "Trade only these instruments, such as A,B.")
    private @Nullable String symbols;

    @Option(
            names = "--speed",
            paramLabel = "FACTOR",
            description = "Simulation or replay speed, from 0.01 to 1000, or 0 to pause (default: 1).")
    private @Nullable BigDecimal speed;

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        if (feed != null) {
            if (!Files.isReadable(feed)) {
                throw new StartFailure("the feed '" + feed + "' is not a readable file, check the path");
            }
            settings.add("--data.feed=" + feed.toRealPath());
        }
        addParticipants();
        int code = Application.start(settings, StandaloneApplication.groups());
        if (code == Application.RUNNING) {
            LastStart.note(SiteLayout.PLAIN, settings, System.getenv());
            AotCache.trainIfMissing(Settings.of(SettingSources.read(settings, System.getenv())));
        }
        return code;
    }

    /** The options of the simulation are short names of its settings. */
    private void addParticipants() {
        if (replay.stream().anyMatch(path -> path.toString().contains(","))) {
            throw new StartFailure("--replay: " + replay + " has a comma in its name, rename it or pass its directory");
        }
        if (!replay.isEmpty()) {
            add(ParticipantsOptions.REPLAY, replay.stream().map(Path::toString).collect(Collectors.joining(",")));
        }
        add(ParticipantsOptions.SCENARIO, scenario);
        add(ParticipantsOptions.SEED, seed);
        add(ParticipantsOptions.SYMBOLS, symbols);
        if (speed != null) {
            if (speed.signum() < 0
                    || speed.compareTo(MAX_SPEED) > 0
                    || speed.stripTrailingZeros().scale() > 2) {
                throw new StartFailure("--speed must be 0 to 1000 in steps of 0.01, but is " + speed);
            }
            add(ParticipantsOptions.RATE, speed.movePointRight(2).intValue());
        }
    }

    private void add(String key, @Nullable Object value) {
        if (value != null) {
            settings.add("--" + key + "=" + value);
        }
    }

    @Override
    public Optional<Group[]> groups() {
        return Optional.of(StandaloneApplication.groups());
    }
}
