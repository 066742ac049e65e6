package dev.bourse.cli.backup;

import dev.bourse.cli.site.Site;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.platform.config.MarketOptions;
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
        customSynopsis = "bourse restore DIR [OPTIONS] [--KEY=VALUE...]",
        description = {
            "Restore a signal service or a market from a backup and report what was lost.",
            "Existing data is never overwritten, so the target stores must be empty. Pass the same settings"
                    + " that you will start the market with, such as exchange.directory and database.url. The"
                    + " restored market starts on a new timeline."
        })
public final class RestoreCommand implements Callable<Integer> {
    /** A single server's backup can have a leftover exchange, which a signal cluster does not run. */
    private static final Set<Store> OF_EXCHANGE = Set.of(Store.EXCHANGE, Store.CHECKPOINTS);

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "A backup, a directory of backups (the latest is used), or a journal archive to restore"
                    + " only the journal.")
    private Path folder = Path.of("");

    @Option(
            names = "--archive",
            paramLabel = "DIR",
            description = "Archive or node directory that contains a more recent journal. Can be repeated. The"
                    + " exchange.archive directory is always used.")
    private List<Path> archives = new ArrayList<>();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Recover to this point in time, such as 2026-12-22T14:30:05Z, and discard later commands.")
    private @Nullable String at;

    @Option(
            names = "--before",
            paramLabel = "SEQUENCE",
            description = "Discard the change with this sequence number, the commands batched with it, and"
                    + " everything after it.")
    private @Nullable Long before;

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "STORE",
            description = "Surviving stores to leave untouched: ${COMPLETION-CANDIDATES}.")
    private List<Store> skipped = new ArrayList<>();

    @Option(names = "--only", split = ",", paramLabel = "STORE", description = "Restore only these stores.")
    private List<Store> only = new ArrayList<>();

    @Option(
            names = "--timeline",
            paramLabel = "N",
            description = "New timeline number (default: the next number). Use the same number on every node when"
                    + " you restore nodes separately.")
    private @Nullable Integer timeline;

    @Option(
            names = "--trading",
            description = "Restore for 'start all --trading' (default: same layout as the backup).")
    private @Nullable Boolean trading;

    @Option(
            names = "--losses",
            paramLabel = "DIR",
            description = "Directory for the loss reports (default: logs/lost-before-timeline-N).")
    private @Nullable Path losses;

    @Option(names = "--dry-run", description = "Show what would be restored and lost, without changing any store.")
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
        stores.removeIf(store -> site.cluster().isPresent() && OF_EXCHANGE.contains(store) && !only.contains(store));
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
        only.stream()
                .filter(available.negate())
                .forEach(store -> faults.add("--only: " + folder + " does not include " + store));
        if (losses != null && !available.test(Store.EXCHANGE)) {
            faults.add("--losses is not allowed, because " + folder + " has no journal");
        }
        if (!stores.contains(Store.EXCHANGE)
                && losses == null
                && (at != null || before != null || !archives.isEmpty())) {
            faults.add("--at, --before and --archive are not allowed, because the exchange is not being restored");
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
            given.provide(MarketOptions.TRADING, String.valueOf(!backup.get().isOfSignalService()));
            layout = SiteLayout.valueOf(backup.get().manifest().text("layout"));
        }
        if (trading != null) {
            layout = trading ? SiteLayout.TRADING : SiteLayout.PLAIN;
        }
        Site site = Site.of(layout, given);
        boolean restoresNodes = site.cluster().isEmpty() && stores(backup).contains(Store.EXCHANGE);
        if (restoresNodes && site.nodes().size() < site.members() && timeline == null && !dryRun) {
            throw new StartFailure("--timeline is required, because this restores one of " + site.members()
                    + " nodes and all must use the same timeline. --dry-run shows the next number. For a"
                    + " single node, set --exchange.members=1");
        }
        return site;
    }
}
