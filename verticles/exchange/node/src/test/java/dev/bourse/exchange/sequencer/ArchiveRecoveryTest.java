package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.output.ArchiveRecording;
import dev.bourse.platform.file.FolderLock;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ArchiveRecoveryTest {
    private static final int MEGABYTE = 1 << 20;

    @TempDir
    Path directory;

    @Test
    @Timeout(120)
    @DisplayName("A killed archive whose last fragment crosses a megabyte starts again with all its data")
    void startsIfTheLastFragmentCrossesAMegabyte() throws IOException {
        Path killed = Files.createDirectories(directory.resolve("node/archive"));
        try (MediaDriver _ = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED))) {
            long recorded = recordAndCopy(killed);

            try (FolderLock _ = NodeLock.acquire(directory.resolve("node"));
                    Archive _ = ArchiveRecovery.launch(archive(killed));
                    AeronArchive client = connect()) {
                assertThat(client.getStopPosition(0)).isEqualTo(recorded);
            }
        }
    }

    /** The copy of a running archive is what a kill leaves behind. Returns the recorded position. */
    private long recordAndCopy(Path copy) throws IOException {
        Path running = directory.resolve("running");
        try (Archive _ = Archive.launch(archive(running));
                AeronArchive client = connect();
                ExclusivePublication publication =
                        client.addRecordedExclusivePublication("aeron:ipc?term-length=4m", 1)) {
            UnsafeBuffer message = new UnsafeBuffer(new byte[1_200]);
            while (publication.position() < MEGABYTE) {
                client.context().idleStrategy().idle(publication.offer(message) < 0 ? 0 : 1);
            }
            while (ArchiveRecording.find(client, 0).isEmpty()
                    || client.getRecordingPosition(0) < publication.position()) {
                client.context().idleStrategy().idle();
            }
            try (Stream<Path> files = Files.list(running)) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
            return publication.position();
        }
    }

    private Archive.Context archive(Path folder) {
        return new Archive.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .archiveDir(folder.toFile())
                .threadingMode(ArchiveThreadingMode.SHARED)
                .controlChannelEnabled(false)
                .archiveClientContext(
                        new AeronArchive.Context().controlResponseChannel("aeron:udp?endpoint=127.0.0.1:0"))
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .segmentFileLength(4 * MEGABYTE)
                .recordChecksum(Checksums.crc32c());
    }

    private AeronArchive connect() {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(directory.resolve("driver").toString())
                .controlRequestChannel("aeron:ipc")
                .controlResponseChannel("aeron:ipc"));
    }
}
