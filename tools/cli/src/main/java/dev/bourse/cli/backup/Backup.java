package dev.bourse.cli.backup;

import dev.bourse.admin.store.database.AdminDatabase;
import dev.bourse.cli.site.Site;
import dev.bourse.database.SchemaDump;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A complete backup: a folder whose manifest lists all its files with their SHA-256. It gets its name, which is the
 * time of its beginning, only after all of them are on the disk. Methods block.
 *
 * @param files by their names below the folder
 */
public record Backup(Path folder, CheckedText manifest, Map<String, Digest> files) {
    static final String MANIFEST = "manifest";
    static final String KIND = "bourse-backup";
    static final String INCOMPLETE = ".incomplete";

    /** Lists the files that {@code verify} has found damaged, so that no later backup shares them. */
    private static final String DAMAGED = "damaged";

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern ANY_NAME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d.-]{12}Z");

    /** The length and the SHA-256 of a file. */
    record Digest(long length, String sha256) {
        static Digest of(Path file) throws IOException {
            try (DigestInputStream in =
                    new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
                long length = in.transferTo(OutputStream.nullOutputStream());
                return new Digest(
                        length, HexFormat.of().formatHex(in.getMessageDigest().digest()));
            } catch (NoSuchAlgorithmException missing) {
                throw new IllegalStateException("every JVM supports SHA-256", missing);
            }
        }
    }

    static String name(Instant began) {
        return NAME.format(began);
    }

    static boolean isIncomplete(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return name.endsWith(INCOMPLETE)
                && ANY_NAME.matcher(name.replace(INCOMPLETE, "")).matches();
    }

    /** Returns the folders of the complete backups in a folder, the oldest first. */
    static List<Path> all(Path parent) throws IOException {
        return entries(parent).stream()
                .filter(each ->
                        ANY_NAME.matcher(String.valueOf(each.getFileName())).matches())
                .toList();
    }

    /** Returns what a folder contains, in order, or nothing if there is no such folder. */
    static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /** Returns whether a path is a backup, or a folder of backups. */
    public static boolean exists(Path path) throws IOException {
        return isOne(path) || !all(path).isEmpty();
    }

    static boolean isOne(Path path) {
        return Files.exists(path.resolve(MANIFEST))
                || isIncomplete(path)
                || (Files.isDirectory(path)
                        && ANY_NAME.matcher(String.valueOf(path.getFileName())).matches());
    }

    /** Opens a backup, or the newest one in a folder of backups. */
    public static Backup open(Path path) throws IOException {
        if (isIncomplete(path)) {
            throw new IOException(path + " is incomplete: it is still being written, or the backup failed");
        }
        if (isOne(path)) {
            return read(path);
        }
        List<Path> all = all(path);
        if (all.isEmpty()) {
            throw new IOException(
                    path + " contains no complete backup, specify a directory written by './bourse backup'");
        }
        return read(all.getLast());
    }

    static Backup read(Path folder) throws IOException {
        CheckedText manifest = CheckedText.read(folder.resolve(MANIFEST), KIND);
        Map<String, Digest> files = new TreeMap<>();
        for (String line : manifest.all("file")) {
            String[] words = line.split(" ", 3);
            if (!folder.resolve(words[2])
                    .toAbsolutePath()
                    .normalize()
                    .startsWith(folder.toAbsolutePath().normalize())) {
                throw new IOException(manifest.name() + " refers to the file '" + words[2] + "' outside its directory");
            }
            files.put(words[2], new Digest(Long.parseLong(words[1]), words[0]));
        }
        return new Backup(folder, manifest, files);
    }

    /** Returns the folder with the journal, which is an archive. */
    public Path archive() {
        return of(Store.EXCHANGE);
    }

    Path of(Store store) {
        return folder.resolve(store.toString());
    }

    /** False for the backups of release 0.4.0, whose signal services had a journal. */
    boolean isOfSignalService() {
        return manifest.all("trading").contains("false");
    }

    boolean has(Store store) {
        return manifest.all("store").contains(store.toString());
    }

    /** Returns the names of a store's files, below its folder. */
    List<String> names(Store store) {
        String prefix = store + "/";
        return files.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    /** @throws dev.bourse.market.snapshot.VersionException if its journal has no snapshot that this build loads */
    void requireSupportedVersion() {
        try {
            var _ = ArchiveContents.read(archive()).replayable();
        } catch (IOException missingOrDamaged) {
            // The other stores can be restored without the journal, and the code that needs it reports the damage.
        }
    }

    /** Returns the schemas to restore. Release 0.3.0 also backed up {@code fix}, whose sessions are in the journal. */
    List<String> schemas() {
        return manifest.all("schema").stream()
                .filter(schema -> !schema.equals("fix"))
                .toList();
    }

    /** Returns the dumps by their schemas. */
    Map<String, SchemaDump> dumps() throws IOException {
        Map<String, SchemaDump> dumps = new TreeMap<>();
        for (String schema : schemas()) {
            dumps.put(schema, SchemaDump.read(of(Store.DATABASE).resolve(schema)));
        }
        return dumps;
    }

    /** Returns a sentence if this build cannot restore the database, because a newer one had added to its tables. */
    Optional<String> needOfNewerRelease() throws IOException {
        for (Map.Entry<String, SchemaDump> dump : dumps().entrySet()) {
            if (dump.getValue().needsNewerRelease()) {
                return Optional.of("a newer release has extended the schema " + dump.getKey()
                        + ", so only that release can restore the database");
            }
        }
        return Optional.empty();
    }

    /** Reads the files of a store, and returns a message for each one that differs from the manifest, by file name. */
    Map<String, String> damage(Store store) {
        Map<String, String> faults = new TreeMap<>();
        for (String below : names(store)) {
            String name = store + "/" + below;
            Path file = folder.resolve(name);
            try {
                if (!Digest.of(file).equals(files.get(name))) {
                    faults.put(name, file + " is damaged: checksum mismatch");
                }
            } catch (IOException unreadable) {
                faults.put(name, FileFailures.message(unreadable));
            }
        }
        return faults;
    }

    /** Notes damaged files for the next backup, if the folder can be written. */
    boolean noteDamaged(Collection<String> names) {
        try {
            PrivateFiles.replace(folder.resolve(DAMAGED), String.join("\n", names) + "\n");
            return true;
        } catch (IOException readOnly) {
            return false;
        }
    }

    /** Returns the names of the files that a later backup can share: all that are there and not known to be damaged. */
    Set<String> sharable() throws IOException {
        Set<String> names = new HashSet<>();
        files.forEach((name, digest) -> {
            if (folder.resolve(name).toFile().length() == digest.length() && Files.exists(folder.resolve(name))) {
                names.add(name);
            }
        });
        if (Files.exists(folder.resolve(DAMAGED))) {
            Files.readAllLines(folder.resolve(DAMAGED)).forEach(names::remove);
        }
        return names;
    }

    /** Returns a sentence for each store that does not match the others. */
    List<String> mismatches() throws IOException {
        List<String> faults = new ArrayList<>();
        Map<String, SchemaDump> dumps = dumps();
        Optional<String> fingerprint = value(dumps, "gateway", "secret", "fingerprint");
        Path secret = of(Store.SECRETS).resolve(Site.GATEWAY_SECRET);
        if (has(Store.SECRETS)
                && fingerprint.isPresent()
                && !AdminDatabase.fingerprint(
                                Secret.ofText(Files.readString(secret).strip()))
                        .equals(fingerprint.get())) {
            faults.add("the users in the database were created with a different secret from the one in"
                    + " gateway.secret-file");
        }
        if (isOfSignalService()
                && value(dumps, "gateway", "market", "simulated").equals(Optional.of("f"))) {
            faults.add("trading.enabled is false, but the database belongs to a real market");
        }
        if (has(Store.EXCHANGE)) {
            Timelines journal = Timelines.parse(manifest.text("timelines"));
            for (String[] column :
                    List.of(new String[] {"gateway", "market"}, new String[] {"reporting", "position"})) {
                Timelines stored = Timelines.parse(
                        value(dumps, column[0], column[1], "timelines").orElse(""));
                Timelines.Place place = journal.locate(stored, Long.MAX_VALUE);
                if (place instanceof Timelines.Foreign || place instanceof Timelines.Later) {
                    faults.add("the schema " + column[0] + " belongs to " + stored.describe()
                            + ", but the journal belongs to " + journal.describe());
                }
            }
        }
        return faults;
    }

    static Optional<String> value(Map<String, SchemaDump> dumps, String schema, String table, String column)
            throws IOException {
        SchemaDump dump = dumps.get(schema);
        return dump == null ? Optional.empty() : dump.value(table, column);
    }
}
