package dev.bourse.sandbox.seal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The files that make a sealed program trust the sandbox's authority. Most runtimes take them from the environment. For
 * the others, they cover the usual files in the program's own view, so no trust store of the machine is changed.
 */
record TrustFiles(Path folder) {
    /** The trusted certificates as PEM. */
    static final String BUNDLE = "authorities.pem";

    private static final String JAVA_STORE = "authorities.jks";
    private static final String PYTHON_HOOK = "sitecustomize.py";
    private static final List<String> BUNDLE_VARIABLES =
            List.of("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS");
    private static final List<Path> OF_THE_SYSTEM =
            List.of(Path.of("/etc/ssl/certs/ca-certificates.crt"), Path.of("/etc/pki/tls/certs/ca-bundle.crt"));
    private static final Pattern PATH_IN_SCRIPT = Pattern.compile("\\.?/[\\w./+-]+");
    private static final int SCRIPT_BYTES = 8_192;

    /** @param withPublicAuthorities whether those of the JDK are trusted too, for servers outside */
    static TrustFiles write(Path folder, Certificate authority, boolean withPublicAuthorities) throws IOException {
        try (InputStream hook = Objects.requireNonNull(TrustFiles.class.getResourceAsStream(PYTHON_HOOK));
                OutputStream javaStore = Files.newOutputStream(folder.resolve(JAVA_STORE))) {
            Files.copy(hook, Files.createDirectory(folder.resolve("python")).resolve(PYTHON_HOOK));
            List<Certificate> trusted = new ArrayList<>(List.of(authority));
            if (withPublicAuthorities) {
                TrustManagerFactory jdk = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                jdk.init((KeyStore) null);
                trusted.addAll(List.of(((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers()));
            }
            // Every version of Java reads this format, and needs no password for it.
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            StringBuilder pem = new StringBuilder();
            for (Certificate each : trusted) {
                store.setCertificateEntry(String.valueOf(store.size()), each);
                pem.append("-----BEGIN CERTIFICATE-----\n")
                        .append(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(each.getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
            store.store(javaStore, new char[0]);
            Files.writeString(folder.resolve(BUNDLE), pem);
            return new TrustFiles(folder);
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM cannot write a trust store", absent);
        }
    }

    /** Keeps what the user has in {@code PYTHONPATH} and {@code JAVA_TOOL_OPTIONS}. */
    void addTo(Map<String, String> environment) {
        BUNDLE_VARIABLES.forEach(
                name -> environment.put(name, folder.resolve(BUNDLE).toString()));
        environment.merge(
                "PYTHONPATH",
                folder.resolve("python").toString(),
                (own, hook) -> own.isEmpty() ? hook : hook + ":" + own);
        environment.merge(
                "JAVA_TOOL_OPTIONS",
                "-Djavax.net.ssl.trustStore=" + folder.resolve(JAVA_STORE),
                (own, store) -> own + " " + store);
    }

    /**
     * The files from which a command may read its authorities, whatever the environment says. They need not exist.
     * Python's certifi has such a file. The hook in {@code PYTHONPATH} redirects it wherever it is, but a script can
     * replace that variable. So this looks for the installations of Python that the command or its script names.
     */
    static Stream<Path> bundlesOf(List<String> command) {
        Stream<Path> installations = Stream.concat(command.stream(), Stream.of("python3", ".venv", "venv"))
                .flatMap(TrustFiles::files)
                .flatMap(file -> Stream.concat(Stream.of(file), namedInScript(file)))
                .flatMap(file -> Stream.iterate(file, Objects::nonNull, Path::getParent))
                .distinct();
        return Stream.concat(OF_THE_SYSTEM.stream(), installations.flatMap(TrustFiles::certifiIn));
    }

    /** The files that a word can stand for, here or in the {@code PATH}. */
    private static Stream<Path> files(String word) {
        try {
            Path file = Path.of(word);
            return Stream.of((":" + Objects.toString(System.getenv("PATH"), "")).split(":", -1))
                    .map(folder -> Path.of(folder).resolve(file).toAbsolutePath())
                    .filter(Files::exists)
                    .toList()
                    .stream();
        } catch (InvalidPathException noFile) {
            return Stream.empty();
        }
    }

    private static Stream<Path> namedInScript(Path file) {
        if (!Files.isRegularFile(file)) {
            return Stream.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(SCRIPT_BYTES), StandardCharsets.ISO_8859_1);
            return PATH_IN_SCRIPT
                    .matcher(text.startsWith("#!") || file.toString().endsWith(".sh") ? text : "")
                    .results()
                    .map(MatchResult::group)
                    .flatMap(TrustFiles::files);
        } catch (IOException unreadable) {
            return Stream.empty();
        }
    }

    private static Stream<Path> certifiIn(Path installation) {
        List<Path> files = new ArrayList<>(List.of(installation.resolve("certifi/cacert.pem")));
        try (DirectoryStream<Path> versions = Files.newDirectoryStream(installation.resolve("lib"), "python3*")) {
            versions.forEach(version -> files.add(version.resolve("site-packages/certifi/cacert.pem")));
        } catch (IOException ignored) {
            // It is no installation of Python.
        }
        return files.stream().filter(Files::exists);
    }
}
