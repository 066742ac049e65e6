package dev.bourse.exchange.archive;

import dev.bourse.platform.file.AtomicFiles;
import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Aeron's list of the recordings in a directory. Aeron writes a checksum for each entry, but never reads it.
 *
 * @param recordings the recordings that exist, in the order of their ids
 * @param deleted ids of the recordings that were deleted. Their files may still exist
 * @param nextId the id that the next recording gets
 */
public record Catalog(List<CatalogEntry> recordings, Set<Long> deleted, long nextId) {
    private static final int HEADER = CatalogHeaderDecoder.BLOCK_LENGTH;
    private static final int ENTRY = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int VERSION = CatalogHeaderDecoder.SCHEMA_VERSION;
    private static final int ALIGNMENT = 64;
    private static final long MAX_ID = 1L << 48;
    private static final int TRIES = 5;

    /** @throws Damage if the file is missing, or any byte of it that matters has changed */
    public static Catalog read(Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) < HEADER) {
            throw new Damage(file, "it is missing or empty");
        }
        byte[] bytes = Files.readAllBytes(file);
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        CatalogHeaderDecoder header = new CatalogHeaderDecoder().wrap(buffer, 0, HEADER, VERSION);
        if (SemanticVersion.major(header.version()) != ArchiveMarkFile.MAJOR_VERSION
                || header.alignment() != ALIGNMENT
                || header.nextRecordingId() < 0
                || header.nextRecordingId() > MAX_ID) {
            throw new Damage(file, "its header is invalid");
        }
        List<CatalogEntry> recordings = new ArrayList<>();
        Set<Long> deleted = new HashSet<>();
        RecordingDescriptorHeaderDecoder entry = new RecordingDescriptorHeaderDecoder();
        int at = HEADER;
        while (at + ENTRY <= bytes.length
                && entry.wrap(buffer, at, ENTRY, VERSION).length() != 0) {
            int length = entry.length();
            if (length < RecordingDescriptorDecoder.BLOCK_LENGTH || length > bytes.length - at - ENTRY) {
                throw new Damage(file, "the entry at byte " + at + " has invalid length " + length);
            }
            CatalogEntry recording = new CatalogEntry(Arrays.copyOfRange(bytes, at + ENTRY, at + ENTRY + length));
            if (checksum(recording.descriptor()) != entry.checksum()) {
                // Aeron ends a recording in two steps, and a kill between them leaves the old checksum.
                recording = recording.between(recording.start(), CatalogEntry.OPEN);
            }
            if (checksum(recording.descriptor()) != entry.checksum() || recording.id() >= header.nextRecordingId()) {
                throw new Damage(file, "the entry at byte " + at + " fails its checksum");
            }
            if (entry.stateRaw() == RecordingState.VALID.value()) {
                recordings.add(recording);
            } else if (entry.stateRaw() == RecordingState.DELETED.value()) {
                deleted.add(recording.id());
            }
            at += BitUtil.align(ENTRY + length, ALIGNMENT);
        }
        return new Catalog(recordings, deleted, header.nextRecordingId());
    }

    /** As {@link #read}, while Aeron may change the file. A reading in the middle of a change looks damaged. */
    static Catalog readRunning(Path file) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return read(file);
            } catch (Damage found) {
                if (tries == TRIES) {
                    throw found;
                }
            }
        }
    }

    /**
     * Returns this catalog. The checksums do not show whether entries are missing, but the other files do.
     *
     * @param journals ids of the recordings that the recording log names for its terms
     * @param files ids of the recordings of which files exist
     */
    public Catalog requireAll(Path file, Set<Long> journals, Set<Long> files) throws Damage {
        Set<Long> ids = recordings.stream().map(CatalogEntry::id).collect(Collectors.toSet());
        if (!ids.containsAll(journals)) {
            throw new Damage(file, "it has no entry for the journal");
        }
        if (!files.stream().allMatch(id -> ids.contains(id) || deleted.contains(id))) {
            throw new Damage(file, "it has no entry for a recording whose files exist");
        }
        return this;
    }

    /** Returns the catalog in which these recordings are deleted. */
    public Catalog without(Set<Long> ids) {
        Set<Long> all = new HashSet<>(deleted);
        all.addAll(ids);
        return new Catalog(
                recordings.stream().filter(each -> !ids.contains(each.id())).toList(), all, nextId);
    }

    /** Returns the catalog in which these recordings have no end yet. */
    public Catalog reopened(Set<Long> ids) {
        List<CatalogEntry> changed = recordings.stream()
                .map(each -> ids.contains(each.id()) ? each.between(each.start(), CatalogEntry.OPEN) : each)
                .toList();
        return new Catalog(changed, deleted, nextId);
    }

    /** Replaces a file in one step. Deleted recordings are left out, so that the file does not grow for ever. */
    public void write(Path file) throws IOException {
        List<byte[]> descriptors =
                recordings.stream().map(CatalogEntry::descriptor).toList();
        byte[] bytes =
                new byte[HEADER + descriptors.stream().mapToInt(Catalog::size).sum() + ALIGNMENT];
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        new CatalogHeaderEncoder()
                .wrap(buffer, 0)
                .version(ArchiveMarkFile.SEMANTIC_VERSION)
                .length(HEADER)
                .nextRecordingId(nextId)
                .alignment(ALIGNMENT);
        int at = HEADER;
        for (byte[] descriptor : descriptors) {
            byte[] padded = Arrays.copyOf(descriptor, size(descriptor) - ENTRY);
            new RecordingDescriptorHeaderEncoder()
                    .wrap(buffer, at)
                    .length(padded.length)
                    .state(RecordingState.VALID)
                    .checksum(checksum(padded));
            buffer.putBytes(at + ENTRY, padded);
            at += size(descriptor);
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        AtomicFiles.renameDurably(Files.write(file.resolveSibling(file.getFileName() + ".part"), bytes), file);
    }

    private static int checksum(byte[] descriptor) {
        CRC32C checksum = new CRC32C();
        checksum.update(descriptor);
        return (int) checksum.getValue();
    }

    private static int size(byte[] descriptor) {
        return BitUtil.align(ENTRY + descriptor.length, ALIGNMENT);
    }
}
