package dev.bourse.cli.backup;

import dev.bourse.cli.site.LastStart;
import dev.bourse.cli.site.Site;
import dev.bourse.cli.site.SiteLayout;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code bourse backup}: adds a backup of all stores to a folder. */
@Command(
        name = "backup",
        exitCodeOnInvalidInput = 1,
        customSynopsis = "bourse backup DIR [OPTIONS] [--KEY=VALUE...]",
        description = {
            "Back up the stores and secrets of a signal service or a market, even while it is running.",
            "Each run adds a full backup to DIR, sharing unchanged files with the previous backup. By"
                    + " default, it backs up the stores of the last 'run' or 'start all --trading' in the current"
                    + " directory. For other deployments, pass the settings that locate the stores, such as"
                    + " exchange.archive and database.url."
        })
public final class BackupCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "DIR", description = "Backup directory, preferably on a separate disk.")
    private Path folder = Path.of("");

    @Option(names = "--keep", paramLabel = "N", description = "After the backup, delete all but the latest N backups.")
    private int keep = Integer.MAX_VALUE;

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "STORE",
            description = "Stores to skip: ${COMPLETION-CANDIDATES}.")
    private List<Store> skipped = new ArrayList<>();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for a signal cluster, or for the journal to include all acknowledged"
                    + " commands (default: 3m). Use 0s to back up the journal as it is.")
    private String wait = "3m";

    @Option(
            names = "--trading",
            description = "Back up the stores of 'start all --trading', regardless of which command ran last.")
    private boolean trading;

    @Unmatched
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        Settings own = Settings.of(Map.of("wait", wait));
        Duration patience = own.duration("wait", "3m", "0s", "1d");
        if (keep < 1) {
            own.fault("--keep", "must be 1 or more, but is " + keep);
        }
        if (Backup.isOne(folder) || ArchiveContents.exists(folder)) {
            own.fault("FOLDER", "'" + folder + "' is a file, a backup or a journal, specify a directory for backups");
        }
        StartFailure.unlessEmpty(own.faults());
        Site site =
                LastStart.site(trading ? Optional.of(SiteLayout.TRADING) : Optional.empty(), settings, System.getenv());
        Set<Store> wanted = EnumSet.allOf(Store.class);
        skipped.forEach(wanted::remove);
        // The database may refer to the journal of a demo or of release 0.4.0, so a leftover journal is included.
        if (!site.trading()
                && (site.cluster().isPresent() || Journals.folders(site).isEmpty())) {
            wanted.remove(Store.EXCHANGE);
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        site.nodes().forEach(ArchiveContents::requireStartable);
        try (Servers servers = new Servers(site)) {
            StartFailure.unlessEmpty(BackupWriter.missing(site, wanted, servers));
            PrivateCopy.parentOf(folder.resolve(FolderLock.FILE));
            try (FolderLock _ = FolderLock.acquire(folder)) {
                Instant began = beginning();
                Path work = folder.resolve(Backup.name(began) + Backup.INCOMPLETE);
                Backup backup =
                        new BackupWriter(site, wanted, work, previous(out), out).write(servers, began, patience);
                StartFailure.unlessEmpty(backup.mismatches());
                Path complete = AtomicFiles.renameDurably(work, folder.resolve(Backup.name(began)));
                out.println("The backup " + complete + " is complete. It contains secrets, so keep it private.");
                deleteOld(out);
            }
        } catch (SQLException failed) {
            throw Servers.failure(failed);
        }
        return 0;
    }

    /** Returns the time that names the backup, and frees space by deleting earlier failed backups. */
    private Instant beginning() throws IOException {
        for (Path entry : Backup.entries(folder)) {
            if (Backup.isIncomplete(entry)) {
                IoUtil.delete(entry.toFile(), false);
            }
        }
        Instant now = Instant.ofEpochMilli(Clock.SYSTEM.millis());
        List<Path> all = Backup.all(folder);
        if (!all.isEmpty() && String.valueOf(all.getLast().getFileName()).compareTo(Backup.name(now)) >= 0) {
            throw new IOException("the current time is " + now + ", but the backup " + all.getLast()
                    + " is dated later. Check the clock, or move that backup elsewhere");
        }
        return now;
    }

    /** Returns the newest backup with a journal, or else the newest one. */
    private Optional<Backup> previous(PrintWriter out) throws IOException {
        Optional<Backup> newest = Optional.empty();
        for (Path each : Backup.all(folder).reversed()) {
            try {
                Backup backup = Backup.read(each);
                if (backup.has(Store.EXCHANGE)) {
                    return Optional.of(backup);
                }
                newest = newest.or(() -> Optional.of(backup));
            } catch (IOException damaged) {
                out.println("WARNING: " + FileFailures.message(damaged));
            }
        }
        return newest;
    }

    private void deleteOld(PrintWriter out) throws IOException {
        List<Path> all = Backup.all(folder);
        for (Path old : all.subList(0, Math.max(0, all.size() - keep))) {
            Path unusable = AtomicFiles.rename(old, old.resolveSibling(old.getFileName() + Backup.INCOMPLETE));
            IoUtil.delete(unusable.toFile(), false);
            out.println("Deleted " + old);
        }
    }
}
