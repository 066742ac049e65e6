package dev.bourse.cli.start;

import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.cli.site.LastStart;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.standalone.StandaloneApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code bourse run}: runs all groups in this process. */
@Command(
        name = "run",
        exitCodeOnInvalidInput = 1,
        customSynopsis = "bourse run [--market=FILE] [--feed=FILE] [--KEY=VALUE...]",
        description = {
            "Runs everything in one process: an exchange with simulated traders, and its analysis.",
            "With --market FILE it runs a real market with the assets, instruments, fees and calendar of that file,"
                    + " and nothing simulated.",
            "With --data.feed=coinbase:BTC-USD it analyses markets of coinbase, binance or kraken. Put + between"
                    + " several symbols. The exit code is 1 if it cannot start, and 3 if the exchange cannot continue."
        })
public final class RunCommand implements Callable<Integer>, RunsGroups {
    @Option(names = "--feed", paramLabel = "FILE", description = "Analyses the ticks of this file or folder.")
    private @Nullable Path feed;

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
        int code = Application.start(settings, StandaloneApplication.groups());
        if (code == Application.RUNNING) {
            LastStart.note(SiteLayout.PLAIN, settings, System.getenv());
        }
        return code;
    }

    @Override
    public Optional<Group[]> groups() {
        return Optional.of(StandaloneApplication.groups());
    }
}
