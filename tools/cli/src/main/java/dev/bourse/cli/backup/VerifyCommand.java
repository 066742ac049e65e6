package dev.bourse.cli.backup;

import dev.bourse.database.SchemaDump;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.JournalPoint;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.redis.RedisDump;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bourse verify}: proves that a backup or an archive can be restored. */
@Command(
        name = "verify",
        exitCodeOnInvalidInput = 1,
        description = {
            "Check that a backup can be restored, and report any corruption.",
            "Reads every file, replays the whole journal, and checks that the stores are consistent with"
                    + " each other. No servers or settings are required. The exit code is 2 if verification fails."
        })
public final class VerifyCommand implements Callable<Integer> {
    private final Set<String> faults = new LinkedHashSet<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "DIR",
            description = "A backup, a directory of backups (the latest is used), or a journal archive.")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException {
        boolean archive = !Backup.exists(folder) && ArchiveContents.exists(folder);
        Path checked = archive || Backup.isOne(folder) || !Backup.exists(folder)
                ? folder
                : Backup.all(folder).getLast();
        for (Path entry : Backup.entries(folder)) {
            if (Backup.isIncomplete(entry)) {
                out().println("WARNING: " + entry + " is still being written, or has failed");
            }
        }
        attempt(() -> {
            if (archive) {
                journal(folder);
            } else {
                backup(Backup.open(checked));
            }
        });
        faults.forEach(fault -> out().println("FAULT: " + fault));
        out().println(checked + (faults.isEmpty() ? " is intact." : " is NOT intact."));
        return faults.isEmpty() ? 0 : 2;
    }

    private void backup(Backup backup) throws IOException {
        backup.requireSupportedVersion();
        Store unused = backup.isOfSignalService() ? Store.EXCHANGE : Store.ANALYSIS;
        Map<String, String> damage = new TreeMap<>();
        for (Store store : Store.values()) {
            Map<String, String> ofStore = backup.damage(store);
            damage.putAll(ofStore);
            faults.addAll(ofStore.values());
            if (backup.has(store) && (ofStore.isEmpty() || store == Store.EXCHANGE)) {
                attempt(() -> read(backup, store));
            } else if (!backup.has(store)
                    && !List.of(Store.FILES, Store.CHECKPOINTS, unused).contains(store)) {
                out().println("WARNING: the backup does not include " + store);
            }
        }
        if (damage.isEmpty()) {
            faults.addAll(backup.mismatches());
        } else if (!backup.noteDamaged(damage.keySet())) {
            out().println("WARNING: the next backup in this directory would share the damaged files, so use a new"
                    + " directory");
        }
    }

    private void read(Backup backup, Store store) throws IOException {
        switch (store) {
            case EXCHANGE -> {
                List<ArchiveReplay.ReplayedRange> proven = journal(backup.archive());
                long output = backup.manifest().number("output");
                if (proven.isEmpty() || proven.getLast().last().output() != output) {
                    faults.add("the journal does not end at sequence " + output + ", as it did in the backup");
                }
            }
            case DATABASE -> {
                for (Map.Entry<String, SchemaDump> dump : backup.dumps().entrySet()) {
                    dump.getValue().check();
                    say(store, dump.getValue().rows() + " rows of " + dump.getKey());
                }
                backup.needOfNewerRelease().ifPresent(need -> out().println("WARNING: " + need));
            }
            case REDIS -> say(store, RedisDump.check(backup.of(store)) + " keys");
            case HISTORY, ANALYSIS, CHECKPOINTS, SECRETS, FILES ->
                say(store, backup.names(store).size() + " files");
        }
    }

    private List<ArchiveReplay.ReplayedRange> journal(Path archive) throws IOException {
        ArchiveContents contents = ArchiveContents.read(archive);
        ArchiveContents intact = contents.intact(List.of(), faults::add);
        List<ArchiveReplay.ReplayedRange> proven = ArchiveReplay.prove(intact, faults::add);
        for (ArchiveReplay.ReplayedRange stretch : proven) {
            JournalPoint first = stretch.first();
            say(
                    Store.EXCHANGE,
                    "journal of " + stretch.last().timelines().describe() + ", replayed from "
                            + (first.position() == 0 ? "the beginning" : first.describe()) + " to "
                            + stretch.last().describe());
        }
        if (!intact.replayable().equals(intact)) {
            out().println("WARNING: the journal begins before version " + DataVersion.OLDEST + ". Only release "
                    + DataVersion.OLDEST_RELEASE + " can replay or restore that part");
        }
        if (!Journals.hasEnd(intact)) {
            faults.add("the journal of " + archive + " cannot be replayed to its end");
        } else if (!contents.stretches().getLast().hasBeginning()) {
            out().println("WARNING: nodes had deleted parts of the journal. Set exchange.archive to keep all of it");
        }
        return proven;
    }

    /** A check that reads files. */
    @FunctionalInterface
    private interface Check {
        void run() throws IOException;
    }

    private void attempt(Check check) {
        try {
            check.run();
        } catch (IOException failed) {
            faults.add(FileFailures.message(failed));
        }
    }

    private void say(Store store, String what) {
        out().printf("%-12s %s%n", store, what);
    }

    private PrintWriter out() {
        return Objects.requireNonNull(spec).commandLine().getOut();
    }
}
