package dev.bourse.cli.backup;

import dev.bourse.admin.store.database.DatabaseIdentity;
import dev.bourse.cli.site.Site;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.database.SchemaDump;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.exchange.archive.RestoredNode;
import dev.bourse.exchange.sequencer.NextTimeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.cluster.store.StandaloneFolder;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Fills the stores of a site. It checks everything before it writes anything. The nodes come last, so a restore that is
 * interrupted leaves no exchange that could trade. Not thread-safe. Methods block.
 */
final class Restore {
    /** A file beside the backups records that a restore has used a timeline number, in case that site is lost too. */
    private static final String TAKEN = "timeline-";

    private static final int PATIENCE_SECONDS = 3_600;
    private static final Path FILES = Path.of("data", "files");

    /** The readers of a running market seldom lag more than this. A reader that did continues from the archive. */
    private static final Duration LAG = Duration.ofMinutes(15);

    private final Optional<Backup> backup;
    private final Set<Store> stores;
    private final Site site;
    private final Servers servers;
    private final PrintWriter out;

    Restore(Optional<Backup> backup, Set<Store> stores, Site site, Servers servers, PrintWriter out) {
        this.backup = backup;
        this.stores = stores;
        this.site = site;
        this.servers = servers;
        this.out = out;
    }

    /** Returns a sentence for each store that has data, and for each damaged file that would be needed. */
    List<String> blockers() throws IOException, SQLException {
        List<String> faults = new ArrayList<>();
        for (Store store : stores) {
            for (String place : occupied(store)) {
                faults.add(place + " contains data, which a restore never overwrites. Move it elsewhere, or keep it"
                        + " with --skip=" + store);
            }
            if (store != Store.EXCHANGE) {
                Map<String, String> damage = backup().damage(store);
                damage.values().forEach(fault -> faults.add(fault + ". Use another backup, or --skip=" + store));
                if (store == Store.DATABASE && damage.isEmpty()) {
                    backup().needOfNewerRelease().ifPresent(faults::add);
                }
            }
        }
        boolean isCluster = site.cluster().isPresent() || (site.layout() == SiteLayout.PLAIN && site.members() > 1);
        if (stores.contains(Store.DATABASE) && (isCluster || !site.databases().isEmpty())) {
            backup().schemas().stream()
                    .filter(schema -> isUsed(schema) && !site.databases().containsKey(schema))
                    .forEach(schema -> faults.add("neither " + schema + ".database-url nor database.url is set"));
        }
        if (backup.isPresent() && site.files().keySet().stream().noneMatch(name -> name.startsWith(Site.CONFIG))) {
            backup().names(Store.FILES).stream()
                    .filter(name -> name.startsWith(Site.CONFIG))
                    .forEach(name ->
                            faults.add("--config is required, because the market used a settings file that may specify"
                                    + " where its stores are. Copy "
                                    + backup().of(Store.FILES).resolve(name)
                                    + ", adapt it to this site, and pass the copy"));
        }
        return faults;
    }

    /** Warns if the restore does not use an archive although the market had one or is given one. */
    void warnOfMissingArchive() {
        if (site.archive().filter(ArchiveContents::exists).isEmpty()) {
            site.archive()
                    .map(folder -> "there is no archive in " + folder + ". If its volume is not mounted, mount it")
                    .or(() -> backup.flatMap(found ->
                                    found.manifest().all("archive").stream().findFirst())
                            .map(folder -> "the market was archived to " + folder
                                    + ". If that archive survived, pass it with --exchange.archive"))
                    .ifPresent(why -> out.println("WARNING: the journal ends with the backup: " + why
                            + " and restore again before you start the market."));
        }
    }

    private List<String> occupied(Store store) throws IOException, SQLException {
        List<String> places = new ArrayList<>();
        switch (store) {
            case EXCHANGE -> {
                for (Path node : site.nodes()) {
                    if (ArchiveContents.isNode(node)
                            || FolderLock.isHeld(node)
                            || Files.exists(node.resolve("archive"))) {
                        places.add(node.toString());
                    }
                }
            }
            case DATABASE -> {
                Set<String> filled = servers.filledSchemas().keySet();
                if (!filled.isEmpty()) {
                    places.add(
                            site.databases().isEmpty() ? site.postgres().toString() : "PostgreSQL, in " + filled + ",");
                }
            }
            case REDIS -> {
                if (servers.hasRedis() && !servers.redis().keys().isEmpty()) {
                    places.add(site.redis()
                            .map(address -> "Redis at " + address)
                            .orElse(site.redisFolder().toString()));
                }
            }
            case HISTORY, ANALYSIS -> {
                Path folder = target(store, "");
                if (!PrivateCopy.names(folder, file -> false).isEmpty()) {
                    places.add(folder.toString());
                }
            }
            case SECRETS, FILES -> {
                for (String name : names(store)) {
                    Path target = target(store, name);
                    if (Files.exists(target)
                            && !name.equals(Site.FIRST_PASSWORD)
                            && Files.mismatch(target, backup().of(store).resolve(name)) >= 0) {
                        places.add(target.toString());
                    }
                }
            }
            case CHECKPOINTS -> {
                // Each group validates its own snapshots, so surviving snapshots need not be removed.
            }
        }
        return places;
    }

    /**
     * Returns the highest timeline that other backups, earlier restores and a surviving database know.
     *
     * @param joining whether the user names the timeline, as when all nodes of a cluster restore to the same one
     */
    int highestTimeline(boolean joining) throws IOException, SQLException {
        int highest = Losses.timelineOf(servers.filledSchemas());
        Optional<Path> parent =
                backup.map(found -> found.folder().toAbsolutePath().getParent());
        for (Path entry : parent.isPresent() ? Backup.entries(parent.get()) : List.<Path>of()) {
            String name = String.valueOf(entry.getFileName());
            if (name.matches(TAKEN + "\\d{1,3}")) {
                highest = Math.max(highest, Integer.parseInt(name.substring(TAKEN.length())) - (joining ? 1 : 0));
            } else if (Backup.isOne(entry)) {
                highest = Math.max(highest, timelineOf(entry));
            }
        }
        return highest;
    }

    private static int timelineOf(Path backup) {
        try {
            return Timelines.parse(Backup.read(backup).manifest().text("timelines"))
                    .current()
                    .number();
        } catch (IOException unusable) {
            return 0;
        }
    }

    /** Writes and prints the changes that the fork loses, as far as any store has them. */
    void listLosses(Fork fork, Optional<Path> folder) throws IOException, SQLException {
        out.println("The " + fork.point().timelines().describe() + " continues from "
                + fork.point().describe() + " on timeline " + fork.timeline() + ".");
        if (fork.isKnown() && folder.isEmpty()) {
            out.println(
                    "This recovery point was chosen, and the losses were listed, when the first node was restored.");
            return;
        }
        Path lists = folder.orElse(Path.of("logs", "lost-before-timeline-" + fork.timeline()));
        Losses.list(fork, Optional.ofNullable(servers.filledSchemas().get("reporting")), lists, out);
        if (stores.contains(Store.DATABASE)) {
            out.println("Users, keys and the audit log are restored as of "
                    + backup().manifest().text("users")
                    + ". Later changes CANNOT BE KNOWN: any key revoked since then is valid again.");
        }
    }

    /** Writes all stores. */
    void write(Optional<Fork> fork) throws IOException, SQLException {
        for (Store store : List.of(Store.SECRETS, Store.FILES, Store.HISTORY, Store.ANALYSIS, Store.CHECKPOINTS)) {
            if (stores.contains(store)) {
                copy(store);
            }
        }
        if (stores.contains(Store.ANALYSIS)) {
            forkPipeline();
        }
        if (stores.contains(Store.REDIS)) {
            servers.redis().load(backup().of(Store.REDIS));
            done(
                    Store.REDIS,
                    site.redis().map(String::valueOf).orElse(site.redisFolder().toString()));
        }
        if (stores.contains(Store.DATABASE)) {
            database();
        }
        if (fork.isPresent()) {
            nodes(fork.get());
        }
        if (!site.trading()) {
            out.println("Make sure that the old processes can never start again. Then start " + start() + ".");
            out.println("Resend the ticks since "
                    + backup.map(found -> found.manifest().all("began").getFirst())
                            .orElse("the backup") + ", and repeat later key revocations and password changes.");
        } else if (fork.isPresent()) {
            out.println("Make sure that the old nodes can never start again. Then start " + start() + ".");
            out.println("In a real market, withdrawals then stay frozen until two operators release them.");
        }
    }

    private void forkPipeline() throws IOException {
        StandaloneFolder folder = new StandaloneFolder(site.analysis());
        folder.markRestored(Clock.SYSTEM.millis());
        done(Store.ANALYSIS, "in " + site.analysis() + ", for cluster.partitions=" + folder.partitions());
    }

    private void database() throws IOException, SQLException {
        for (Map.Entry<String, SchemaDump> dump : backup().dumps().entrySet()) {
            if (isUsed(dump.getKey())) {
                DatabaseOptions login =
                        Objects.requireNonNull(servers.database().get(dump.getKey()));
                dump.getValue().load(login);
                if (dump.getKey().equals("gateway")) {
                    DatabaseIdentity.markRestored(login);
                }
                done(Store.DATABASE, dump.getValue().rows() + " rows of " + dump.getKey());
            }
        }
    }

    /** A signal cluster has no place for the reports and secrets of a leftover exchange. */
    private boolean isUsed(String name) {
        return site.cluster().isEmpty() || !(name.equals("reporting") || name.startsWith("exchange/"));
    }

    private List<String> names(Store store) {
        return backup().names(store).stream()
                .filter(name -> store != Store.SECRETS || isUsed(name))
                .toList();
    }

    private void copy(Store store) throws IOException {
        List<String> names = names(store);
        for (String name : names) {
            if (!Files.exists(target(store, name))) {
                PrivateCopy.file(backup().of(store).resolve(name), target(store, name));
            }
        }
        done(store, store == Store.FILES ? String.join(", ", names) + " in " + FILES : names.size() + " files");
    }

    private Path target(Store store, String name) {
        String first = name.substring(0, Math.max(0, name.indexOf('/')));
        String rest = name.substring(name.indexOf('/') + 1);
        return switch (store) {
            case SECRETS -> Objects.requireNonNull(site.secrets().get(name));
            case CHECKPOINTS ->
                Objects.requireNonNull(site.checkpoints().get(first)).resolve(rest);
            // The market file names its calendar as a file beside it.
            case FILES ->
                FILES.resolve(first.equals("market-calendar") ? "market" : first)
                        .resolve(rest);
            case ANALYSIS -> site.analysis().resolve(name);
            default -> site.history().resolve(name);
        };
    }

    private void nodes(Fork fork) throws IOException, SQLException {
        ArchiveContents journal = fork.continued();
        noteTaken(fork.timeline());
        if (site.archive().isPresent() && !fork.isKnown()) {
            archive(journal, site.archive().get());
            done(Store.EXCHANGE, "the whole journal in " + site.archive().get());
        }
        long since = outputsSince(fork);
        for (Path node : site.nodes()) {
            NextTimeline.mark(PrivateFiles.folder(node), fork.timeline());
            RestoredNode.restore(journal, since, node);
            done(Store.EXCHANGE, node.toString());
        }
    }

    /** Adds the journal to the archive. Waits for the lock, because restores of other nodes may be doing the same. */
    private static void archive(ArchiveContents journal, Path folder) throws IOException {
        for (int seconds = 0; ; seconds++) {
            try {
                JournalArchive.in(folder).add(journal);
                return;
            } catch (FolderLock.InUse busy) {
                if (seconds == PATIENCE_SECONDS) {
                    throw busy;
                }
                new SleepingMillisIdleStrategy(1_000).idle();
            }
        }
    }

    /** Returns the time from which the nodes must make the outputs again, so that reports and history have no gap. */
    private long outputsSince(Fork fork) throws IOException, SQLException {
        long since = fork.point().time();
        if (site.archive().isPresent()) {
            return since;
        }
        DatabaseOptions reports = servers.filledSchemas().get("reporting");
        Path imported = new HistoryFolder(site.history()).imported();
        if (reports == null
                || PrivateCopy.names(site.history(), imported::equals).isEmpty()) {
            return Long.MIN_VALUE;
        }
        if (backup.isPresent()) {
            Instant began = Instant.parse(backup().manifest().text("began"));
            since = Math.min(since, ChronoUnit.MICROS.between(Instant.EPOCH, began));
        }
        return Math.min(since, Losses.Position.of(reports).time()) - LAG.toNanos() / 1_000;
    }

    private void noteTaken(int timeline) {
        if (backup.isPresent()) {
            Path note = backup().folder().toAbsolutePath().resolveSibling(TAKEN + timeline);
            try {
                PrivateFiles.replace(note, "restored from " + backup().folder().getFileName() + "\n");
            } catch (IOException readOnly) {
                out.println("WARNING: cannot write " + note + ". Use a higher --timeline for the next restore");
            }
        }
    }

    private String start() throws IOException {
        StringBuilder options = new StringBuilder();
        for (String name : stores.contains(Store.FILES) ? backup().names(Store.FILES) : List.<String>of()) {
            String key = name.substring(0, name.indexOf('/'));
            boolean configured = !site.trading()
                    && site.files().containsKey(name)
                    && Files.exists(site.files().get(name));
            if (!configured && !key.equals("market-calendar") && !name.startsWith(Site.CONFIG)) {
                options.append(" --").append(key).append('=').append(target(Store.FILES, name));
            }
        }
        if (site.cluster().isPresent()) {
            return "all members, once one that holds data has the analysis store and every other log.folder is empty"
                    + (options.isEmpty() ? "" : ", with" + options);
        }
        if (site.layout() == SiteLayout.PLAIN && site.members() > 1) {
            return "all nodes, followed by the other groups" + (options.isEmpty() ? "" : ", with" + options);
        }
        return "'./bourse " + (site.layout() == SiteLayout.TRADING ? "start all --trading" : "run") + options
                + "' with the same settings as this command";
    }

    private Backup backup() {
        return backup.orElseThrow();
    }

    private void done(Store store, String what) {
        out.printf("%-12s %s%n", store, what);
    }
}
