package dev.bourse.exchange.sequencer;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import io.aeron.logbuffer.FrameDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the recordings that a killed process left open, before the archive starts. Aeron 1.51 would do this itself, but
 * it refuses an incomplete last fragment. It also crashes the JVM if a complete one crosses the end of its read buffer.
 *
 * <p>No committed data is lost, because an incomplete fragment was never reported as recorded. All complete fragments
 * are kept. Recordings that were closed properly are not changed, and other damage is not repaired.
 */
final class ArchiveRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveRecovery.class);

    /** A kill interrupts a write only between two pages. */
    private static final int PAGE = 4_096;

    private static final int VERSION = CatalogHeaderDecoder.SCHEMA_VERSION;
    private static final int ENTRY_HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;

    private ArchiveRecovery() {}

    /** Ends the open recordings and launches the archive. No other archive may use its folder. */
    static Archive launch(Archive.Context context) {
        recover(context.archiveDir().toPath());
        return Archive.launch(context);
    }

    private static void recover(Path archive) {
        File file = archive.resolve("archive.catalog").toFile();
        if (file.length() < CatalogHeaderDecoder.BLOCK_LENGTH) {
            return;
        }
        MappedByteBuffer mapped = IoUtil.mapExistingFile(file, "catalog");
        try {
            UnsafeBuffer catalog = new UnsafeBuffer(mapped);
            int alignment = new CatalogHeaderDecoder()
                    .wrap(catalog, 0, CatalogHeaderDecoder.BLOCK_LENGTH, VERSION)
                    .alignment();
            RecordingDescriptorHeaderDecoder entry = new RecordingDescriptorHeaderDecoder();
            int at = CatalogHeaderDecoder.BLOCK_LENGTH;
            while (alignment > 0
                    && at + ENTRY_HEADER <= catalog.capacity()
                    && entry.wrap(catalog, at, ENTRY_HEADER, VERSION).length() > 0) {
                if (entry.state() == RecordingState.VALID) {
                    endIfOpen(archive, catalog, at + ENTRY_HEADER);
                }
                at += BitUtil.align(ENTRY_HEADER + entry.length(), alignment);
            }
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    private static void endIfOpen(Path archive, UnsafeBuffer catalog, int at) {
        RecordingDescriptorDecoder recording =
                new RecordingDescriptorDecoder().wrap(catalog, at, RecordingDescriptorDecoder.BLOCK_LENGTH, VERSION);
        if (recording.stopPosition() != AeronArchive.NULL_POSITION) {
            return;
        }
        String prefix = recording.recordingId() + "-";
        OptionalLong lastSegment = Stream.of(
                        Objects.requireNonNull(archive.toFile().list()))
                .filter(name -> name.matches(prefix + "\\d+\\.rec"))
                .mapToLong(name -> Long.parseLong(name.substring(prefix.length(), name.indexOf('.'))))
                .max();
        lastSegment.ifPresent(base -> {
            File segment = archive.resolve(prefix + base + ".rec").toFile();
            long stop = base + endOfData(segment, Math.toIntExact(Math.max(0, recording.startPosition() - base)));
            new RecordingDescriptorEncoder()
                    .wrap(catalog, at)
                    .stopTimestamp(segment.lastModified())
                    .stopPosition(stop);
        });
    }

    /** Returns the offset after the last complete fragment. An incomplete one is overwritten with zeros. */
    private static int endOfData(File file, int first) {
        if (file.length() <= first) {
            return first;
        }
        MappedByteBuffer mapped = IoUtil.mapExistingFile(file, "segment");
        try {
            UnsafeBuffer segment = new UnsafeBuffer(mapped);
            int last = first;
            int end = first;
            while (end < segment.capacity() && FrameDescriptor.frameLength(segment, end) > 0) {
                last = end;
                end += BitUtil.align(FrameDescriptor.frameLength(segment, end), FRAME_ALIGNMENT);
            }
            if (!isIncomplete(segment, last, end)) {
                return end;
            }
            segment.setMemory(last, end - last, (byte) 0);
            mapped.force();
            LOG.warn("{} has an incomplete last fragment, removed {} bytes from position {}", file, end - last, last);
            return last;
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    private static boolean isIncomplete(UnsafeBuffer segment, int from, int to) {
        segment.boundsCheck(from, to - from);
        boolean hasEmptyPage = IntStream.iterate(BitUtil.align(from + 1, PAGE), page -> page < to, page -> page + PAGE)
                .anyMatch(page ->
                        IntStream.range(page, Math.min(page + PAGE, to)).allMatch(at -> segment.getByte(at) == 0));
        // Of padding, only the header is written. Data has its checksum in place of the session id.
        return hasEmptyPage
                && !FrameDescriptor.isPaddingFrame(segment, from)
                && FrameDescriptor.frameSessionId(segment, from)
                        != Checksums.crc32c()
                                .compute(segment.addressOffset(), from + HEADER_LENGTH, to - from - HEADER_LENGTH);
    }
}
