package dev.bourse.data.file;

import com.github.luben.zstd.ZstdInputStream;
import dev.bourse.data.layout.FileName;
import dev.bourse.platform.file.BoundedInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** One file with rows. Its compression and its format are found from its content. */
final class SourceFile {
    private static final int HEAD = 1 << 16;
    private static final String GZIP = "gzip";
    private static final String ZSTD = "zstd";
    private static final String PLAIN = "none";

    private final Path path;
    private final String name;
    private final String compression;
    private final Allowance allowance;
    private final byte[] head;
    private long unpackedBytes = -1;

    /** Receives a file, which may exist only during the call. */
    @FunctionalInterface
    interface Visitor {
        void visit(SourceFile file) throws IOException;
    }

    /** How many bytes a file on the disk may still unpack to. The entries of an archive share them. */
    private record Allowance(long bytes, String refusal) {
        static Allowance of(Path file, int maxRatio) throws IOException {
            long bytes = BoundedInput.unpackedLimit(Files.size(file), maxRatio);
            return new Allowance(
                    bytes,
                    "the file unpacks to more than " + bytes + " bytes, allowed is " + maxRatio + " times its size."
                            + " If you trust it, raise --max-ratio or " + FileOptions.MAX_RATIO);
        }

        Allowance less(long used) {
            return new Allowance(bytes - used, refusal);
        }

        InputStream bound(InputStream content) {
            return BoundedInput.of(content, bytes, refusal);
        }
    }

    private SourceFile(Path path, String name, Allowance allowance) throws IOException {
        this.allowance = allowance;
        this.path = path;
        this.name = name;
        try (InputStream raw = Files.newInputStream(path)) {
            String magic = HexFormat.of().formatHex(raw.readNBytes(4));
            this.compression = magic.startsWith("1f8b") ? GZIP : magic.matches("28b52ffd|5.2a4d18") ? ZSTD : PLAIN;
        }
        try (InputStream content = open()) {
            this.head = content.readNBytes(HEAD);
        } catch (IOException broken) {
            throw new IOException(name + ": " + broken.getMessage(), broken);
        }
    }

    /** Visits a file, or the files of a folder or a zip archive in the order of their names. */
    static void forEach(Path path, int maxRatio, ReadListener listener, Visitor visitor) throws IOException {
        if (Files.isDirectory(path)) {
            try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                    if (isData(path, path.relativize(file).toString(), listener)) {
                        forEach(file, maxRatio, listener, visitor);
                    }
                }
            }
        } else if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new IOException(path + " is not a readable file or folder");
        } else {
            SourceFile file = new SourceFile(path, path.toString(), Allowance.of(path, maxRatio));
            if (file.beginsWith("PK\3\4")) {
                forEachEntry(path, file.allowance, listener, visitor);
            } else {
                visitor.visit(file);
            }
        }
    }

    private static void forEachEntry(Path archive, Allowance whole, ReadListener listener, Visitor visitor)
            throws IOException {
        Allowance left = whole;
        Path unpacked = Files.createTempFile("bourse-entry", "");
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry :
                    zip.stream().sorted(Comparator.comparing(ZipEntry::getName)).toList()) {
                if (!entry.isDirectory() && (zip.size() == 1 || isData(archive, entry.getName(), listener))) {
                    // The size that an entry declares can be a lie, so the bytes are counted.
                    try (InputStream content = left.bound(zip.getInputStream(entry));
                            OutputStream out = Files.newOutputStream(unpacked)) {
                        left = left.less(content.transferTo(out));
                    }
                    SourceFile file = new SourceFile(unpacked, archive + "/" + entry.getName(), left);
                    left = left.less(file.unpackedBytes());
                    visitor.visit(file);
                }
            }
        } catch (ZipException | BoundedInput.TooLargeException broken) {
            throw new IOException(archive + ": " + broken.getMessage(), broken);
        } finally {
            Files.delete(unpacked);
        }
    }

    private static boolean isData(Path parent, String name, ReadListener listener) {
        boolean data = new FileName(name).hasKnownExtension() && !name.matches("(?i)(.*/)?(\\.\\w|readme|license).*");
        if (!data) {
            listener.understood(parent + "/" + name, List.of("left out, since the name is not that of a data file"));
        }
        return data;
    }

    Path path() {
        return path;
    }

    /** The name for messages. */
    String name() {
        return name;
    }

    FileName fileName() {
        return new FileName(Path.of(name).toAbsolutePath().normalize().toString());
    }

    /** The name that DuckDB has for the compression. */
    String compression() {
        return compression;
    }

    /** The first bytes of the content. */
    byte[] head() {
        return head;
    }

    boolean beginsWith(String magic) {
        return new String(head, StandardCharsets.ISO_8859_1).startsWith(magic);
    }

    /** The first characters, without a byte order mark. */
    String headText() {
        return new String(head, charset()).replaceFirst("^\ufeff", "");
    }

    Charset charset() {
        if (beginsWith("\377\376")) {
            return StandardCharsets.UTF_16;
        }
        boolean invalid = StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(head), CharBuffer.allocate(head.length), false)
                .isError();
        return invalid ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
    }

    /**
     * Counts the bytes that gzip or zstd unpack to, which are 0 for other files. Call it before a reader gets the
     * {@link #path}, since that reader knows no bound.
     *
     * @throws BoundedInput.TooLargeException if they are too many
     */
    long unpackedBytes() throws BoundedInput.TooLargeException {
        if (unpackedBytes < 0) {
            unpackedBytes = compression.equals(PLAIN) ? 0 : countContent();
        }
        return unpackedBytes;
    }

    private long countContent() throws BoundedInput.TooLargeException {
        long count = 0;
        byte[] buffer = new byte[HEAD];
        try (InputStream content = open()) {
            for (int read = 0; read >= 0; read = content.read(buffer)) {
                count += read;
            }
        } catch (BoundedInput.TooLargeException tooLarge) {
            throw tooLarge;
        } catch (IOException ignored) {
            // The reader stops at the same damage, and can name the row.
        }
        return count;
    }

    /** Opens the content, without its compression. */
    InputStream open() throws IOException {
        InputStream raw = Files.newInputStream(path);
        return switch (compression) {
            case GZIP -> allowance.bound(new GZIPInputStream(raw, HEAD));
            case ZSTD -> allowance.bound(new ZstdInputStream(raw));
            default -> raw;
        };
    }
}
