package dev.bourse.exchange.repair;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.IncompleteSnapshots;
import dev.bourse.platform.file.AtomicFiles;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The files that Aeron keeps in a node's directory, and those that protect them. Methods block. */
record NodeFolder(Path path) {
    private static final Pattern SEGMENT = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.rec");

    Path archive() {
        return path.resolve("archive");
    }

    Path cluster() {
        return path.resolve("cluster");
    }

    Path catalog() {
        return archive().resolve("archive.catalog");
    }

    Path catalogCopy() {
        return cluster().resolve("catalog.copy");
    }

    IncompleteSnapshots incompleteSnapshots() {
        return new IncompleteSnapshots(path());
    }

    Path recordingLog() {
        return cluster().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    Path nodeState() {
        return cluster().resolve(NodeStateFile.FILENAME);
    }

    Path seal() {
        return cluster().resolve("seal.dat");
    }

    /** Returns the file that has a position of a recording. */
    Path segment(CatalogEntry recording, long position) {
        return archive().resolve(recording.id() + "-" + recording.segment(position) + ".rec");
    }

    /** Returns the files of all recordings, by id and by the position at which they begin. */
    Map<Long, NavigableMap<Long, Path>> segments() throws IOException {
        Map<Long, NavigableMap<Long, Path>> found = new TreeMap<>();
        for (Path file : list(archive())) {
            Matcher name = SEGMENT.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                found.computeIfAbsent(Long.parseLong(name.group(1)), id -> new TreeMap<>())
                        .put(Long.parseLong(name.group(2)), file);
            }
        }
        return found;
    }

    /** Reads from one file of a recording. */
    void read(CatalogEntry recording, long position, byte[] into, int length) throws IOException {
        read(segment(recording, position), position - recording.segment(position), into, length);
    }

    /** Reads a part of a file. Bytes beyond its end are zero. */
    static void read(Path file, long offset, byte[] into, int length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ)) {
            ByteBuffer buffer = ByteBuffer.wrap(into, 0, length);
            int read = 0;
            while (buffer.hasRemaining() && read >= 0) {
                read = channel.read(buffer, offset + buffer.position());
            }
            Arrays.fill(into, buffer.position(), length, (byte) 0);
        }
    }

    /** Writes to one file of a recording, and creates it if it is missing. It does not wait for the disk. */
    void write(CatalogEntry recording, long position, byte[] bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(segment(recording, position), CREATE, WRITE)) {
            if (channel.size() < recording.segmentLength()) {
                write(channel, recording.segmentLength() - 1L, new byte[1]);
            }
            write(channel, position - recording.segment(position), bytes);
        }
    }

    static void write(FileChannel channel, long offset, byte[] bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer, offset + buffer.position());
        }
    }

    /** Sets all bytes of a recording's file from a position on to zero. */
    void erase(CatalogEntry recording, long position) throws IOException {
        try (FileChannel channel = FileChannel.open(segment(recording, position), CREATE, WRITE)) {
            channel.truncate(position - recording.segment(position));
            write(channel, recording.segmentLength() - 1L, new byte[1]);
            channel.force(true);
        }
    }

    /** Replaces a file durably and in one step. */
    static void replace(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        AtomicFiles.renameDurably(Files.write(file.resolveSibling(file.getFileName() + ".part"), bytes), file);
    }

    /** Returns the content of a file, which is empty if the file is missing. */
    static byte[] content(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    /** Returns the entries of a folder by name, none if it is missing. */
    static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    /** Deletes a file or a folder with all in it, if it exists. */
    static void delete(Path path) throws IOException {
        if (Files.exists(path)) {
            try (Stream<Path> all = Files.walk(path)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }

    static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
