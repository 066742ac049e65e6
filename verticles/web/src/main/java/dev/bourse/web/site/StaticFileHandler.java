package dev.bourse.web.site;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Serves the files of the page from memory, with a strong ETag, and compressed if the browser accepts it. All files are
 * read at the start. The path of a request never reaches a file system.
 */
public final class StaticFileHandler implements Handler<RoutingContext> {
    private static final String ROOT = "webroot";

    private final Map<String, StaticFile> staticFiles;

    private StaticFileHandler(Map<String, StaticFile> staticFiles) {
        this.staticFiles = staticFiles;
    }

    /** Reads all files in {@code webroot/} on the class path. This call blocks. */
    public static StaticFileHandler load(ClassLoader loader) throws IOException {
        Map<String, StaticFile> staticFiles = new TreeMap<>();
        for (URL root : Collections.list(loader.getResources(ROOT))) {
            if (root.getProtocol().equals("jar")) {
                readJar(root, staticFiles);
            } else {
                readFolder(root, staticFiles);
            }
        }
        return new StaticFileHandler(Map.copyOf(staticFiles));
    }

    /** The paths of all files. */
    public List<String> paths() {
        return staticFiles.keySet().stream().sorted().toList();
    }

    @Override
    public void handle(RoutingContext context) {
        HttpMethod method = context.request().method();
        if (!method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD)) {
            context.next();
            return;
        }
        String path = context.request().path();
        StaticFile staticFile = staticFiles.get(path.endsWith("/") ? path + "index.html" : path);
        if (staticFile == null) {
            context.next();
            return;
        }
        HttpServerResponse response = context.response();
        response.putHeader(HttpHeaders.CONTENT_TYPE, staticFile.contentType());
        response.putHeader(HttpHeaders.ETAG, staticFile.etag());
        response.putHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        response.putHeader(
                HttpHeaders.CACHE_CONTROL, staticFile.immutable() ? "public, max-age=31536000, immutable" : "no-cache");
        if (staticFile.etag().equals(context.request().getHeader(HttpHeaders.IF_NONE_MATCH))) {
            response.setStatusCode(304).end();
            return;
        }
        String accepted = context.request().getHeader(HttpHeaders.ACCEPT_ENCODING);
        boolean compressed = staticFile.gzip().length() > 0 && accepted != null && accepted.contains("gzip");
        if (compressed) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        response.end(compressed ? staticFile.gzip() : staticFile.bytes());
    }

    private static void readFolder(URL root, Map<String, StaticFile> staticFiles) throws IOException {
        Path folder = Path.of(uri(root));
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String path = "/" + folder.relativize(file).toString().replace('\\', '/');
                staticFiles.putIfAbsent(path, StaticFile.of(path, Files.readAllBytes(file)));
            }
        }
    }

    private static void readJar(URL root, Map<String, StaticFile> staticFiles) throws IOException {
        if (!(root.openConnection() instanceof JarURLConnection connection)) {
            throw new IOException(root + " is not in a jar");
        }
        connection.setUseCaches(false);
        try (JarFile jar = connection.getJarFile()) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory() && entry.getName().startsWith(ROOT + "/")) {
                    String path = entry.getName().substring(ROOT.length());
                    try (InputStream in = jar.getInputStream(entry)) {
                        staticFiles.putIfAbsent(path, StaticFile.of(path, in.readAllBytes()));
                    }
                }
            }
        }
    }

    private static URI uri(URL url) throws IOException {
        try {
            return url.toURI();
        } catch (URISyntaxException notReadable) {
            throw new IOException(url + " is not a valid path", notReadable);
        }
    }
}
