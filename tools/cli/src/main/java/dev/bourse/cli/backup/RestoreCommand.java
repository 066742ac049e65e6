package dev.bourse.cli.backup;

import dev.bourse.cli.site.Site;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code bourse restore}: fills empty stores from a backup, so that the market continues on a new timeline. */
@Command(
        name = "restore",
        exitCodeOnInvalidInput = 1,
        customSynopsis = "bourse restore FOLDER [OPTIONS] [--KEY=VALUE...]",
        description = {
            "Fills the empty stores of a market from a backup, and lists what was lost.",
            "It overwrites nothing. The stores are where the next start will look for them, so give the same"
                    + " settings, such as exchange.directory and database.url. That start begins a new timeline."
        })
public final class RestoreCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "FOLDER",
            description = "A backup, a folder of backups for its newest one, or an archive for the journal alone.")
    private Path folder = Path.of("");

    @Option(
            names = "--archive",
            paramLabel = "FOLDER",
            description = "An archive or a node's directory with a newer journal. Can be repeated. The folder"
                    + " exchange.archive is always used.")
    private List<Path> archives = new ArrayList<>();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Leaves out the commands after this time, such as 2026-12-22T14:30:05Z.")
    private @Nullable String at;

    @Option(
            names = "--before",
            paramLabel = "SEQUENCE",
            description =
                    "Leaves out the change with this sequence, the commands that came with it, and all later ones.")
    private @Nullable Long before;

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "STORE",
            description = "Leaves these stores as they are, because they have survived: ${COMPLETION-CANDIDATES}.")
    private List<Store> skipped = new ArrayList<>();

    @Option(names = "--only", split = ",", paramLabel = "STORE", description = "Restores only these stores.")
    private List<Store> only = new ArrayList<>();

    @Option(
            names = "--timeline",
            paramLabel = "N",
            description = "The number of the new timeline (default: the next one). Nodes that are restored one by one"
                    + " need the same.")
    private @Nullable Integer timeline;

    @Option(names = "--trading", description = "Restores for 'start all --trading' (default: as in the backup).")
    private @Nullable Boolean trading;

    @Option(
            names = "--losses",
            paramLabel = "FOLDER",
            description = "Folder for the lists of what was lost (default: logs/lost-before-timeline-N).")
    private @Nullable Path losses;

    @Option(names = "--dry-run", description = "Says what it would restore and lose, and fills no store.")
    private boolean dryRun;

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        Settings own = Settings.of(Map.of());
        Optional<Instant> time = Optional.ofNullable(at)
                .map(text -> PointInTimeOption.time(own, text, Instant.ofEpochMilli(Clock.SYSTEM.millis())));
        if (before != null && (at != null || before < 2)) {
            own.fault("before", "must be 2 or more and cannot be combined with --at, but is " + before);
        }
        if (timeline != null && (timeline < 2 || timeline > Timeline.MAX_NUMBER)) {
            own.fault("timeline", "must be from 2 to " + Timeline.MAX_NUMBER + ", but is " + timeline);
        }
        StartFailure.unlessEmpty(own.faults());
        boolean isArchive = !Backup.exists(folder) && ArchiveContents.exists(folder);
        Optional<Backup> backup = isArchive ? Optional.empty() : Optional.of(Backup.open(folder));
        Set<Store> stores = stores(backup);
        Site site = site(backup);
        if (backup.isPresent()) {
            backup.get().requireSupportedVersion();
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (Servers servers = new Servers(site)) {
            Restore restore = new Restore(backup, stores, site, servers, out);
            StartFailure.unlessEmpty(restore.blockers());
            Optional<Fork> fork = Optional.empty();
            if (stores.contains(Store.EXCHANGE) || losses != null) {
                List<Path> journals = new ArrayList<>(isArchive ? List.of(folder) : List.of());
                backup.filter(found -> found.has(Store.EXCHANGE)).ifPresent(found -> journals.add(found.archive()));
                journals.addAll(archives);
                site.archive().filter(ArchiveContents::exists).ifPresent(journals::add);
                if (!isArchive && archives.isEmpty()) {
                    restore.warnOfMissingArchive();
                }
                Fork.Request request =
                        new Fork.Request(time, Optional.ofNullable(before), Optional.ofNullable(timeline));
                fork = Optional.of(Fork.choose(journals, request, restore.highestTimeline(timeline != null), out));
                restore.listLosses(fork.get(), Optional.ofNullable(losses));
            }
            if (dryRun) {
                out.println("This would restore " + stores + ". No store was changed.");
            } else {
                restore.write(fork.filter(found -> stores.contains(Store.EXCHANGE)));
            }
        } catch (SQLException failed) {
            throw Servers.failure(failed);
        }
        return 0;
    }

    private Set<Store> stores(Optional<Backup> backup) {
        Predicate<Store> available =
                store -> backup.map(found -> found.has(store)).orElse(false)
                        || (store == Store.EXCHANGE && (backup.isEmpty() || !archives.isEmpty()));
        Set<Store> stores = EnumSet.allOf(Store.class);
        stores.removeIf(store ->
                !available.test(store) || skipped.contains(store) || !(only.isEmpty() || only.contains(store)));
        List<String> faults = new ArrayList<>();
        only.stream().filter(available.negate()).forEach(store -> faults.add("--only: " + folder + " has no " + store));
        if (losses != null && !available.test(Store.EXCHANGE)) {
            faults.add("--losses is not allowed, because " + folder + " has no journal");
        }
        if (!stores.contains(Store.EXCHANGE)
                && losses == null
                && (at != null || before != null || !archives.isEmpty())) {
            faults.add("--at, --before and --archive are not allowed, because the exchange is not restored");
        }
        StartFailure.unlessEmpty(faults);
        return stores;
    }

    /** Unless the settings say otherwise, the site is like that of the backup. */
    private Site site(Optional<Backup> backup) throws IOException {
        Settings given = Settings.of(SettingSources.read(settings, System.getenv()));
        SiteLayout layout = SiteLayout.PLAIN;
        if (backup.isPresent()) {
            given.provide("exchange.members", backup.get().manifest().text("members"));
            layout = SiteLayout.valueOf(backup.get().manifest().text("layout"));
        }
        if (trading != null) {
            layout = trading ? SiteLayout.TRADING : SiteLayout.PLAIN;
        }
        Site site = Site.of(layout, given);
        boolean restoresNodes = stores(backup).contains(Store.EXCHANGE);
        if (restoresNodes && site.nodes().size() < site.members() && timeline == null && !dryRun) {
            throw new StartFailure("--timeline is needed, because this restores one of " + site.members() + " nodes and"
                    + " all need the same. --dry-run shows the next one. For a single node, set --exchange.members=1");
        }
        return site;
    }
}
