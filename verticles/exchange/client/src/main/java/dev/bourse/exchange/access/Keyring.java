package dev.bourse.exchange.access;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import io.aeron.security.CredentialsSupplier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The secrets of a process. A node has those of all roles, any other process has one. They are read from the files
 * {@code node}, {@code gateway} and {@code reader} of a folder. They are never sent over the network. Thread-safe.
 */
public final class Keyring {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int MIN_LENGTH = 32;

    private final Map<ProcessRole, SecretKeySpec> keys;

    private Keyring(Map<ProcessRole, SecretKeySpec> keys) {
        this.keys = keys;
    }

    /**
     * Reads the secrets of all roles, for a node. Creates those that are missing. Blocks.
     *
     * @throws StartFailure if the folder cannot be written or a secret is invalid
     */
    public static Keyring make(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                PrivateFiles.folder(folder);
            }
            SecureRandom random = new SecureRandom();
            for (ProcessRole role : ProcessRole.values()) {
                Path file = folder.resolve(role.file());
                if (!Files.exists(file)) {
                    PrivateFiles.create(file, HexFormat.of().formatHex(randomBytes(random)) + "\n");
                }
            }
        } catch (IOException unwritable) {
            throw new StartFailure(
                    "cannot write the exchange secrets to " + folder + ": " + unwritable
                            + ". Choose another directory with --exchange.secrets",
                    unwritable);
        }
        return read(folder, ProcessRole.values());
    }

    /**
     * Reads the secrets of these roles. Blocks.
     *
     * @throws StartFailure if a secret is missing, too short, or readable by other users
     */
    public static Keyring read(Path folder, ProcessRole... roles) {
        Map<ProcessRole, SecretKeySpec> keys = new EnumMap<>(ProcessRole.class);
        for (ProcessRole role : roles) {
            Path file = folder.resolve(role.file());
            keys.put(role, key(file));
        }
        return new Keyring(keys);
    }

    /**
     * Returns the default folder of a node's secrets. It is in the node's directory, or beside it if there are several
     * nodes.
     */
    public static Path folderOf(Path directory, int nodes) {
        return nodes == 1 ? directory.resolve("secrets") : directory.resolveSibling("secrets");
    }

    /** Returns a keyring without secrets. */
    public static Keyring none() {
        return new Keyring(Map.of());
    }

    /** Returns a keyring with the secret of one role, for a client in the process of a node. */
    public Keyring only(ProcessRole role) {
        SecretKeySpec key = keys.get(role);
        if (key == null) {
            throw new IllegalArgumentException("this process does not have the " + role.file() + " secret");
        }
        return new Keyring(new EnumMap<>(Map.of(role, key)));
    }

    /** Answers the challenges of nodes with the secret of the strongest role in this keyring. */
    public CredentialsSupplier credentials() {
        ProcessRole self = keys.keySet().iterator().next();
        return new CredentialsSupplier() {
            @Override
            public byte[] encodedCredentials() {
                return new byte[0];
            }

            @Override
            public byte[] onChallenge(byte[] challenge) {
                byte[] answer = sign(self, Purpose.CHALLENGE, challenge);
                byte[] credentials = Arrays.copyOf(answer, answer.length + 1);
                credentials[answer.length] = (byte) self.ordinal();
                return credentials;
            }
        };
    }

    Set<ProcessRole> roles() {
        return keys.keySet();
    }

    /** Returns the HMAC-SHA256 of the purpose and the bytes. A signature for one purpose is invalid for another. */
    byte[] sign(ProcessRole role, Purpose purpose, byte[] bytes) {
        Mac mac = mac(keys.get(role));
        mac.update((byte) purpose.ordinal());
        return mac.doFinal(bytes);
    }

    /**
     * Returns an HMAC-SHA256 for connections between nodes. Its key is derived from a secret, and is used for nothing
     * else.
     */
    public Mac betweenNodes(ProcessRole role) {
        return mac(new SecretKeySpec(sign(role, Purpose.BETWEEN_NODES, new byte[0]), ALGORITHM));
    }

    private static Mac mac(@Nullable SecretKeySpec key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac;
        } catch (NoSuchAlgorithmException | InvalidKeyException absent) {
            throw new IllegalStateException(ALGORITHM + " is not available", absent);
        }
    }

    /** What a signature is for. */
    enum Purpose {
        CHALLENGE,
        SETUP,
        BETWEEN_NODES
    }

    @Override
    public String toString() {
        return "Keyring" + keys.keySet();
    }

    private static byte[] randomBytes(SecureRandom random) {
        byte[] bytes = new byte[MIN_LENGTH];
        random.nextBytes(bytes);
        return bytes;
    }

    private static SecretKeySpec key(Path file) {
        try {
            byte[] bytes = PrivateFiles.secret(file).getBytes(StandardCharsets.UTF_8);
            if (bytes.length < MIN_LENGTH) {
                throw new StartFailure(file + " has " + bytes.length + " characters, but a secret requires at least "
                        + MIN_LENGTH + ". Create one with 'openssl rand -hex 32'");
            }
            return new SecretKeySpec(bytes, ALGORITHM);
        } catch (IOException unreadable) {
            throw new StartFailure(
                    "cannot read the exchange secret from " + file + ": " + unreadable
                            + ". Copy it from a node and set its directory with --exchange.secrets",
                    unreadable);
        }
    }
}
