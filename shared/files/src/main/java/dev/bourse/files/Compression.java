package dev.bourse.files;

import com.github.luben.zstd.ZstdInputStream;
import dev.bourse.files.library.Library;
import dev.bourse.platform.file.BoundedInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.tukaani.xz.XZInputStream;

/** How a file is compressed, which its first bytes show. */
public enum Compression {
    GZIP("1f8b.*"),
    /** A file can begin with a frame that is skipped. */
    ZSTD("(28b52ffd|5.2a4d18).*"),
    XZ("fd377a585a00"),
    NONE(".*");

    private static final int MAGIC_BYTES = 6;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Twice what {@code xz -9} needs. A header can ask for gigabytes. */
    private static final int XZ_KILOBYTES = 130 << 10;

    private final String magic;

    Compression(String magic) {
        this.magic = magic;
    }

    /**
     * Opens the content of a file, whether that is compressed or not.
     *
     * @param maxRatio how many times its size the file may unpack to
     */
    public static InputStream open(Path file, int maxRatio) throws IOException {
        long limit = BoundedInput.unpackedLimit(Files.size(file), maxRatio);
        return BoundedInput.of(of(file).unpack(Files.newInputStream(file)), limit, refusal(limit, maxRatio));
    }

    static String refusal(long limit, int maxRatio) {
        return "the file decompresses to more than " + limit + " bytes, exceeding the limit of " + maxRatio
                + " times its size. If you trust it, raise --max-ratio or " + FileOptions.MAX_RATIO;
    }

    static Compression of(Path file) throws IOException {
        try (InputStream raw = Files.newInputStream(file)) {
            return of(raw.readNBytes(MAGIC_BYTES));
        }
    }

    /** The content of a stream of any compression, without a bound. */
    static InputStream unpackAny(InputStream raw) throws IOException {
        InputStream buffered = new BufferedInputStream(raw, BUFFER_BYTES);
        buffered.mark(MAGIC_BYTES);
        Compression found = of(buffered.readNBytes(MAGIC_BYTES));
        buffered.reset();
        return found.unpack(buffered);
    }

    private static Compression of(byte[] start) {
        String hex = HexFormat.of().formatHex(start);
        return Stream.of(values())
                .filter(known -> hex.matches(known.magic))
                .findFirst()
                .orElseThrow();
    }

    /** The content, without a bound. A failure closes the stream. */
    InputStream unpack(InputStream raw) throws IOException {
        try {
            return switch (this) {
                case GZIP -> new GZIPInputStream(raw, BUFFER_BYTES);
                case ZSTD -> {
                    Library.ZSTD.require("zstd");
                    yield ZstdDecoder.open(raw);
                }
                case XZ -> {
                    Library.XZ.require("xz");
                    yield XzDecoder.open(raw);
                }
                case NONE -> raw;
            };
        } catch (IOException damaged) {
            raw.close();
            throw damaged;
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** A class of its own, because the JVM loads the library to verify the code that uses it. */
    private static final class ZstdDecoder {
        static InputStream open(InputStream raw) throws IOException {
            return new ZstdInputStream(raw);
        }
    }

    /** A class of its own, like {@link ZstdDecoder}. */
    private static final class XzDecoder {
        static InputStream open(InputStream raw) throws IOException {
            return new XZInputStream(new BufferedInputStream(raw, BUFFER_BYTES), XZ_KILOBYTES);
        }
    }
}
