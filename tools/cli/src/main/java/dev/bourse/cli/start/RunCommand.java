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
            "Runs everything in one process: an exchange with simulated traders, and its analysis.",
            "With --market FILE it runs a real market with the assets, instruments, fees and calendar of that file,"
                    + " and nothing simulated.",
            "With --data.feed=coinbase:BTC-USD it analyses markets of coinbase, binance or kraken. Put + between"
                    + " several symbols. The exit code is 1 if it cannot start, and 3 if the exchange cannot continue."
        })
public final class RunCommand implements Callable<Integer>, RunsGroups {
    private static final BigDecimal MAX_SPEED = BigDecimal.valueOf(1_000);

    @Option(names = "--feed", paramLabel = "FILE", description = "Analyses the ticks of this file or folder.")
    private @Nullable Path feed;

    @Option(
            names = "--replay",
            paramLabel = "FILE",
            arity = "1..*",
            description = "Plays a recording of orders or levels into the exchange, in place of the simulated traders.")
    private List<Path> replay = new ArrayList<>();

    @Option(names = "--scenario", paramLabel = "FILE", description = "Sets the stocks, the crowd and its events.")
    private @Nullable Path scenario;

    @Option(names = "--seed", paramLabel = "NUMBER", description = "Seed of the crowd. Default: 0, for a secret one.")
    private @Nullable Long seed;

    @Option(names = "--symbols", paramLabel = "LIST", description = "Trades only these instruments, such as A,B.")
    private @Nullable String symbols;

    @Option(
            names = "--speed",
            paramLabel = "FACTOR",
            description = "Speed of the crowd or the recording, from 0.01 to 1000. Default: 1.")
    private @Nullable BigDecimal speed;

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        if (feed != null) {
            if (!Files.isReadable(feed)) {
                throw new StartFailure("the feed '" + feed + "' is no file that can be read, check its name");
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
            throw new StartFailure("--replay: " + replay + " has a name with a comma, rename it or give its folder");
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
