package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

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
}
