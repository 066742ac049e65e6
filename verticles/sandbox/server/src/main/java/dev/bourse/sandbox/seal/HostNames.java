package dev.bourse.sandbox.seal;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The names that exist in a sealed network, as a hosts file and as the answers of a name server. Immutable. */
final class HostNames {
    static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");

    /** It is not 127.0.0.1, since the C library resolves no name for some programs if that is the only address. */
    static final InetAddress VENUES = InetAddress.ofLiteral("127.1.0.1");

    private static final int HEADER_BYTES = 12;
    private static final int MAX_LABEL = 63;
    private static final short TYPE_A = 1;
    private static final short CLASS_IN = 1;
    /** An authoritative answer of a recursive server. */
    private static final int ANSWER = 0x8580;

    private static final int NO_SUCH_NAME = 3;
    private static final short NAME_OF_THE_QUESTION = (short) (0xC000 | HEADER_BYTES);
    private static final int KEEP_SECONDS = 60;

    private final Map<String, InetAddress> addresses = new LinkedHashMap<>();

    /** Each allowed name gets an address of its own, so that two of them can have the same port. */
    HostNames(List<Route> routes, String machine) {
        addresses.put("localhost", LOCALHOST);
        addresses.put(normal(machine), LOCALHOST);
        for (Route route : routes) {
            String host = normal(route.server().host());
            int number = addresses.size();
            if (!isAddress(host)) {
                addresses.putIfAbsent(
                        host,
                        route.kind() == Route.Kind.VENUE
                                ? VENUES
                                : InetAddress.ofLiteral("127.2." + number / 256 + "." + number % 256));
            }
        }
    }

    private static String normal(String host) {
        return host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    static boolean isAddress(String host) {
        return host.matches("[\\d.]+|.*:.*");
    }

    /** The address of a route's host in the sealed network. */
    InetAddress address(Route route) {
        InetAddress named = addresses.get(normal(route.server().host()));
        return named == null ? InetAddress.ofLiteral(route.server().host()) : named;
    }

    String hostsFile() {
        return addresses.entrySet().stream()
                .map(name -> name.getValue().getHostAddress() + " " + name.getKey() + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Answers a query of DNS, see RFC 1035, section 4.1. Throws a runtime exception if it is malformed.
     *
     * @param refused gets the name if it does not exist
     */
    ByteBuffer answer(ByteBuffer query, Consumer<String> refused) {
        StringJoiner labels = new StringJoiner(".");
        query.position(HEADER_BYTES);
        for (int length = query.get(); length != 0; length = query.get()) {
            byte[] label = new byte[length & MAX_LABEL];
            query.get(label);
            // The name is printed, so it must not be able to control a terminal.
            labels.add(new String(label, StandardCharsets.US_ASCII).replaceAll("[^\\w-]", "?"));
        }
        String name = normal(labels.toString());
        boolean wantsAddress = query.getShort() == TYPE_A;
        int question = query.position() + Short.BYTES - HEADER_BYTES;
        InetAddress address = addresses.get(name);
        // A lookup of the name of an address is no attempt to reach it.
        if (address == null && !name.isEmpty() && !name.endsWith(".arpa")) {
            refused.accept(name);
        }
        ByteBuffer answer = ByteBuffer.allocate(HEADER_BYTES + question + 16)
                .putShort(query.getShort(0))
                .putShort((short) (address == null ? ANSWER | NO_SUCH_NAME : ANSWER))
                .putShort((short) 1)
                .putShort((short) (address != null && wantsAddress ? 1 : 0))
                .putInt(0)
                .put(query.slice(HEADER_BYTES, question));
        if (address != null && wantsAddress) {
            answer.putShort(NAME_OF_THE_QUESTION).putShort(TYPE_A).putShort(CLASS_IN);
            answer.putInt(KEEP_SECONDS).putShort((short) Integer.BYTES).put(address.getAddress());
        }
        return answer.flip();
    }
}
