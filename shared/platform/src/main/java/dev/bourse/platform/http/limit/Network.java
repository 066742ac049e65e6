package dev.bourse.platform.http.limit;

/**
 * A block of addresses in CIDR notation.
 *
 * @param address the first address
 * @param prefix length of the network's prefix in bits, 0 to 32 for IPv4 and 0 to 128 for IPv6
 */
public record Network(Address address, int prefix) {
    public Network {
        if (prefix < 0 || prefix > address.bits()) {
            throw new IllegalArgumentException("the prefix must be from 0 to " + address.bits() + ", but is " + prefix);
        }
    }

    /**
     * Parses an address, or a block such as {@code 10.0.0.0/8}.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static Network parse(String text) {
        int slash = text.indexOf('/');
        Address address = Address.parse(slash < 0 ? text : text.substring(0, slash));
        return new Network(address, slash < 0 ? address.bits() : Integer.parseInt(text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return address + "/" + prefix;
    }

    /** Returns true if an address is in the block. An IPv4 block contains no IPv6 address. */
    public boolean contains(Address other) {
        return other.startsWith(address, prefix);
    }
}
