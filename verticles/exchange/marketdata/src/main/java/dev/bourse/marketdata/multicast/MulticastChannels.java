package dev.bourse.marketdata.multicast;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The addresses of one line of the multicast feed. Each line has its own sender.
 *
 * @param group multicast address and port of sector 0, such as {@code 224.20.30.39:40456}. The last number of the
 *     address must be odd, because Aeron uses the next address itself. Each further sector adds 2
 * @param requests address and port on which the sender receives retransmission requests
 * @param networkInterface network interface of the multicast, an address or {@code localhost}
 */
public record MulticastChannels(String group, String requests, String networkInterface) {
    /** Stream of events, heartbeats and indicative auction prices. */
    public static final int LIVE = 21;
    /** Stream of retransmitted events. */
    public static final int REPAIR = 22;
    /** Stream of book snapshots. */
    public static final int SNAPSHOTS = 23;
    /** Stream of retransmission requests. */
    public static final int REQUESTS = 24;

    private static final Pattern GROUP =
            Pattern.compile("(2(?:2[4-9]|3\\d)\\.\\d{1,3}\\.\\d{1,3}\\.)(\\d{0,2}[13579])(:\\d{1,5})");

    /** The two lines with their default addresses. */
    public enum DefaultLine {
        A,
        B;

        /** The addresses of the line on this machine. */
        public MulticastChannels channels() {
            return this == A
                    ? new MulticastChannels("224.20.30.39:40456", "localhost:40457", "localhost")
                    : new MulticastChannels("224.20.31.39:40458", "localhost:40459", "localhost");
        }
    }

    /** The address and port of a sector. Fails with an {@link IllegalArgumentException} if there is none. */
    public String groupOf(int sector) {
        Matcher parts = GROUP.matcher(group);
        int highest = 253 - 2 * sector;
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > highest) {
            throw new IllegalArgumentException("the group must be a multicast ADDRESS:PORT whose address ends with an"
                    + " odd number up to " + highest + ", but is '" + group + "'");
        }
        return parts.group(1) + (Integer.parseInt(parts.group(2)) + 2 * sector) + parts.group(3);
    }

    /** The channel of a sent stream for the sender. Receivers cannot slow it down. */
    String sending(int sector, int stream) {
        return channel(sector) + "|ttl=1|fc=max|term-length=" + (stream == LIVE ? "4m" : "1m");
    }

    /** The channel of the sent streams for a receiver. Aeron's own repairs are off, because they have no limit. */
    String receiving(int sector) {
        return channel(sector) + "|reliable=false";
    }

    private String channel(int sector) {
        return "aeron:udp?endpoint=" + groupOf(sector) + "|interface=" + networkInterface;
    }

    /** The channel of retransmission requests. */
    String requesting() {
        return "aeron:udp?endpoint=" + requests + "|term-length=64k";
    }
}
