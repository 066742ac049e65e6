package dev.bourse.platform.http.limit;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An IPv4 or IPv6 address. Limits count the /64 network of an IPv6 client, because that is what one subscriber gets.
 */
public final class Address {
    private static final int V4_BYTES = 4;
    private static final int V6_BYTES = 16;
    private static final int NETWORK_BYTES = 8;

    /** Represents an unknown address. */
    public static final Address UNKNOWN = new Address(new byte[V4_BYTES]);

    private final byte[] bytes;

    private Address(byte[] bytes) {
        this.bytes = bytes;
    }

    /** An address of 4 or 16 bytes. An IPv4 address that is mapped to IPv6 becomes an IPv4 address. */
    public static Address of(byte[] bytes) {
        if (bytes.length != V4_BYTES && bytes.length != V6_BYTES) {
            throw new IllegalArgumentException("an address must have 4 or 16 bytes, not " + bytes.length);
        }
        return new Address(isMapped(bytes) ? Arrays.copyOfRange(bytes, 12, V6_BYTES) : bytes.clone());
    }

    /**
     * Parses a text such as {@code 192.0.2.1} or {@code 2001:db8::1}.
     *
     * @throws IllegalArgumentException if the text is not an address
     */
    public static Address parse(String text) {
        return of(InetAddress.ofLiteral(text).getAddress());
    }

    /** Parses the address that a proxy or a socket gives, empty if the text is not an address. */
    public static Optional<Address> find(@Nullable String text) {
        try {
            return text == null ? Optional.empty() : Optional.of(parse(text));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    /** The key for rate limits: the address itself for IPv4, and its network for IPv6. */
    public Address counted() {
        return bytes.length == V4_BYTES ? this : new Address(Arrays.copyOf(bytes, NETWORK_BYTES));
    }

    int bits() {
        return bytes.length * Byte.SIZE;
    }

    boolean startsWith(Address network, int prefix) {
        if (network.bytes.length != bytes.length) {
            return false;
        }
        int whole = prefix / Byte.SIZE;
        int rest = prefix % Byte.SIZE;
        if (Arrays.mismatch(bytes, 0, whole, network.bytes, 0, whole) >= 0) {
            return false;
        }
        int mask = 0xFF << (Byte.SIZE - rest);
        return rest == 0 || ((bytes[whole] ^ network.bytes[whole]) & mask & 0xFF) == 0;
    }

    /** Returns true if the address is one of this machine's own. */
    public boolean isLoopback() {
        return InetAddress.ofLiteral(toString()).isLoopbackAddress();
    }

    /** The address as text, or the first address of an IPv6 network. */
    @Override
    public String toString() {
        try {
            byte[] whole = bytes.length == NETWORK_BYTES ? Arrays.copyOf(bytes, V6_BYTES) : bytes;
            return InetAddress.getByAddress(whole).getHostAddress();
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("4 and 16 bytes are an address", impossible);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Address address && Arrays.equals(bytes, address.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    private static boolean isMapped(byte[] bytes) {
        if (bytes.length != V6_BYTES || bytes[10] != -1 || bytes[11] != -1) {
            return false;
        }
        for (int i = 0; i < 10; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
