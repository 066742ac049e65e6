package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;

/** The password of a server, in a file of its folder that only this user can read. */
final class ServerPassword {
    private static final String FILE = "password";
    private static final int BYTES = 24;

    private ServerPassword() {}

    /** The password in the folder, or a new random one. */
    static String of(Path folder) {
        Path file = folder.resolve(FILE);
        try {
            if (Files.exists(file)) {
                return PrivateFiles.secret(file);
            }
        } catch (IOException unreadable) {
            throw new StartFailure("cannot read " + file + ": " + unreadable.getMessage(), unreadable);
        }
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Stores a new password. */
    static void write(Path folder, String password) throws IOException {
        if (!Files.exists(folder.resolve(FILE))) {
            PrivateFiles.create(folder.resolve(FILE), password);
        }
    }

    /** The password of a user of the server. It does not reveal the server's password, or that of another user. */
    static String ofUser(String password, String user) {
        try {
            byte[] text = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, BYTES);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JVM supports SHA-256", missing);
        }
    }

    /** The text of a resource that defines the users of a server. */
    static String users(String resource) throws IOException {
        try (InputStream text = Objects.requireNonNull(ServerPassword.class.getResourceAsStream(resource))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
