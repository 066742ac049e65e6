package dev.bourse.files;

import dev.bourse.files.layout.FileName;
import dev.bourse.platform.file.BoundedInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** One file with rows. Its compression and its format are found from its content. */
public final class SourceFile {
    private static final int HEAD = 1 << 16;

    /** Hidden files, documents, and what Databento puts beside the data of a download. */
    private static final Pattern NO_DATA = Pattern.compile("(?i)(.*/)?((\\.\\w|[^/]*readme|license).*"
            + "|(condition|manifest|metadata|symbology)\\.json|symbology\\.csv)");

    private final Path path;
    private final String name;
    private final Compression compression;
    private final UnpackBudget budget;
    private final byte[] head;
    private final @Nullable ZipFile archive;
    private long unpackedBytes = -1;
    private @Nullable Charset charset;
    private @Nullable Path copy;

    /** Receives a file, which may exist only during the call. */
    @FunctionalInterface
    public interface Visitor {
        /** Reads the file. */
        void visit(SourceFile file) throws IOException;
    }

    /** How many bytes a file on the disk may still unpack to. The entries of an archive share them. */
    private record UnpackBudget(long bytes, int maxRatio, String refusal) {
        static UnpackBudget of(Path file, int maxRatio) throws IOException {
            long bytes = BoundedInput.unpackedLimit(Files.size(file), maxRatio);
            return new UnpackBudget(bytes, maxRatio, Compression.refusal(bytes, maxRatio));
        }

        UnpackBudget less(long used) {
            return new UnpackBudget(bytes - used, maxRatio, refusal);
        }

        InputStream bound(InputStream content) {
            return BoundedInput.of(content, bytes, refusal);
        }
    }

    private SourceFile(Path path, String name, UnpackBudget budget, @Nullable ZipFile archive) throws IOException {
        this.archive = archive;
        this.budget = budget;
        this.path = path;
        this.name = name;
        this.compression = Compression.of(path);
        try (InputStream content = open()) {
            this.head = content.readNBytes(HEAD);
        } catch (IOException broken) {
            throw new IOException(
                    name + ": " + Objects.requireNonNullElse(broken.getMessage(), "the file is truncated"), broken);
        }
    }

    /** Visits a file, or the files of a folder or a zip archive in the order of their names. */
    public static void forEach(Path path, int maxRatio, ReadListener listener, Visitor visitor) throws IOException {
        if (Files.isDirectory(path)) {
            try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                    if (isData(path, path.relativize(file).toString(), listener)) {
                        forEach(file, maxRatio, listener, visitor);
                    }
                }
            }
        } else if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new IOException(path + " is not a readable file or directory");
        } else {
            SourceFile file = new SourceFile(path, path.toString(), UnpackBudget.of(path, maxRatio), null);
            if (file.beginsWith("PK\3\4")) {
                forEachEntry(path, file.budget, listener, visitor);
            } else {
                file.accept(visitor);
            }
        }
    }

    private static void forEachEntry(Path archive, UnpackBudget whole, ReadListener listener, Visitor visitor)
            throws IOException {
        UnpackBudget left = whole;
        Path unpacked = Files.createTempFile("bourse-entry", "");
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry :
                    zip.stream().sorted(Comparator.comparing(ZipEntry::getName)).toList()) {
                if (!entry.isDirectory() && (zip.size() == 1 || isData(archive, entry.getName(), listener))) {
                    // The size that an entry declares can be false, so the bytes are counted.
                    try (InputStream content = left.bound(zip.getInputStream(entry));
                            OutputStream out = Files.newOutputStream(unpacked)) {
                        left = left.less(content.transferTo(out));
                    }
                    SourceFile file = new SourceFile(unpacked, archive + "/" + entry.getName(), left, zip);
                    left = left.less(file.unpackedBytes());
                    file.accept(visitor);
                }
            }
        } catch (ZipException | BoundedInput.TooLargeException broken) {
            throw new IOException(archive + ": " + broken.getMessage(), broken);
        } finally {
            Files.delete(unpacked);
        }
    }

    private static boolean isData(Path parent, String name, ReadListener listener) {
        boolean data =
                new FileName(name).hasKnownExtension() && !NO_DATA.matcher(name).matches();
        if (!data) {
            listener.understood(
                    parent + "/" + name, List.of("skipped, because the name does not look like a data file"));
        }
        return data;
    }

    private void accept(Visitor visitor) throws IOException {
        try {
            visitor.visit(this);
        } finally {
            if (copy != null) {
                Files.delete(copy);
            }
        }
    }

    /** A file with the content and no compression, for readers that jump around in it. */
    Path unpacked() throws IOException {
        if (compression == Compression.NONE) {
            return path;
        }
        if (copy == null) {
            copy = Files.createTempFile("bourse-content", "");
            try (InputStream content = open();
                    OutputStream out = Files.newOutputStream(copy)) {
                content.transferTo(out);
            }
        }
        return copy;
    }

    /** A file with the content in UTF-8, whose compression DuckDB knows. */
    Path textForDatabase() throws IOException {
        if (charset().equals(StandardCharsets.UTF_8)) {
            unpackedBytes();
            return compression == Compression.XZ ? unpacked() : path;
        }
        if (copy == null) {
            copy = Files.createTempFile("bourse-content", "");
            try (Reader text = new InputStreamReader(open(), charset());
                    Writer out = Files.newBufferedWriter(copy)) {
                text.transferTo(out);
            }
        }
        return copy;
    }

    /** The name without its folders. */
    public String ownName() {
        return Path.of(name).getFileName().toString();
    }

    /** Whether a file of this name is in the same folder, which can be one of an archive. */
    public boolean hasNeighbour(String other) {
        return archive == null
                ? Files.isRegularFile(path.resolveSibling(other))
                : archive.getEntry(entryBeside(archive, other)) != null;
    }

    /** Opens the content of a {@link #hasNeighbour neighbour}, which is bounded as if it were given by itself. */
    public InputStream openNeighbour(String other) throws IOException {
        return archive == null
                ? Compression.open(path.resolveSibling(other), budget.maxRatio)
                : budget.bound(
                        Compression.unpackAny(archive.getInputStream(archive.getEntry(entryBeside(archive, other)))));
    }

    private String entryBeside(ZipFile zip, String other) {
        return name.substring(zip.getName().length() + 1, name.lastIndexOf('/') + 1) + other;
    }

    /** How many bytes the content may have, once all compression is undone. */
    long maxUnpackedBytes() {
        return budget.bytes;
    }

    /** Applies the size limit to a part of the file that is compressed separately. */
    void requireAllowed(long unpacked) throws IOException {
        if (unpacked > budget.bytes) {
            throw new IOException(budget.refusal);
        }
    }

    /** The name for messages. */
    public String name() {
        return name;
    }

    public FileName fileName() {
        return new FileName(Path.of(name).toAbsolutePath().normalize().toString());
    }

    /** The first bytes of the content. */
    public byte[] head() {
        return head;
    }

    boolean beginsWith(String magic) {
        return new String(head, StandardCharsets.ISO_8859_1).startsWith(magic);
    }

    /** The first characters, without a byte order mark. */
    public String headText() {
        return new String(head, charset()).replaceFirst("^\ufeff", "");
    }

    Charset charset() {
        if (charset == null) {
            charset = TextEncoding.of(head);
        }
        return charset;
    }

    /**
     * Returns the unpacked size of a compressed file, or 0 for other files. DuckDB does not limit it, so it is measured
     * before DuckDB gets the file.
     *
     * @throws BoundedInput.TooLargeException if the size exceeds the limit
     */
    private long unpackedBytes() throws BoundedInput.TooLargeException {
        if (unpackedBytes < 0) {
            unpackedBytes = compression == Compression.NONE ? 0 : countContent();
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
    public InputStream open() throws IOException {
        InputStream content = compression.unpack(Files.newInputStream(path));
        return compression == Compression.NONE ? content : budget.bound(content);
    }
}
