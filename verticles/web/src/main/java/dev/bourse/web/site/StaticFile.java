package dev.bourse.web.site;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;

/**
 * A file of the page.
 *
 * @param contentType content type with the character set
 * @param etag strong ETag of the content
 * @param bytes uncompressed content
 * @param gzip compressed content, empty if compression does not pay off
 * @param immutable whether the file name changes with the content
 */
record StaticFile(String contentType, String etag, Buffer bytes, Buffer gzip, boolean immutable) {
    private static final String UNKNOWN_TYPE = "application/octet-stream";
    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("html", "text/html; charset=utf-8"),
            Map.entry("js", "text/javascript; charset=utf-8"),
            Map.entry("css", "text/css; charset=utf-8"),
            Map.entry("svg", "image/svg+xml"),
            Map.entry("png", "image/png"),
            Map.entry("ico", "image/x-icon"),
            Map.entry("json", "application/json"),
            Map.entry("yaml", "application/yaml"),
            Map.entry("txt", "text/plain; charset=utf-8"),
            Map.entry("webmanifest", "application/manifest+json"),
            Map.entry("woff2", "font/woff2"));

    static StaticFile of(String path, byte[] bytes) {
        String extension = path.substring(path.lastIndexOf('.') + 1);
        byte[] compressed = compress(bytes);
        boolean worth = compressed.length < bytes.length * 9L / 10;
        return new StaticFile(
                TYPES.getOrDefault(extension, UNKNOWN_TYPE),
                '"' + digest(bytes) + '"',
                Buffer.buffer(bytes),
                worth ? Buffer.buffer(compressed) : Buffer.buffer(),
                path.startsWith("/assets/"));
    }

    private static byte[] compress(byte[] bytes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    private static String digest(byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return HexFormat.of().toHexDigits((long) bytes.length << Integer.SIZE | checksum.getValue());
    }
}
