package dev.bourse.marketdata.multicast;

import dev.bourse.marketdata.feed.FeedPublisher;
import dev.bourse.marketdata.feed.FeedSectors;
import dev.bourse.platform.config.Settings;
import java.util.List;

/**
 * The options of a sender.
 *
 * @param channels {@code marketdata.multicast-line}, {@code -group}, {@code -requests}, {@code -interface}
 * @param sectors {@code marketdata.multicast-sectors}
 * @param retransmission the events that can be sent again, and how fast
 * @param snapshotMessages snapshot messages a second of each sector
 */
public record MulticastOptions(
        MulticastChannels channels,
        FeedSectors sectors,
        FeedPublisher.Retransmission retransmission,
        int snapshotMessages) {
    private static final FeedPublisher.Retransmission RETRANSMISSION = new FeedPublisher.Retransmission(65_536, 20_000);
    private static final int SNAPSHOT_MESSAGES = 5_000;

    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static MulticastOptions from(Settings settings) {
        FeedSectors sectors = sectors(settings);
        return new MulticastOptions(channels(settings, sectors), sectors, RETRANSMISSION, SNAPSHOT_MESSAGES);
    }

    private static FeedSectors sectors(Settings settings) {
        try {
            return new FeedSectors(settings.list("marketdata.multicast-sectors", List.of()));
        } catch (IllegalArgumentException wrong) {
            settings.fault("marketdata.multicast-sectors", String.valueOf(wrong.getMessage()));
            return new FeedSectors(List.of());
        }
    }

    private static MulticastChannels channels(Settings settings, FeedSectors sectors) {
        MulticastChannels defaults = settings.choice("marketdata.multicast-line", MulticastChannels.DefaultLine.A)
                .channels();
        MulticastChannels channels = new MulticastChannels(
                settings.text("marketdata.multicast-group", defaults.group()),
                settings.text("marketdata.multicast-requests", defaults.requests()),
                settings.text("marketdata.multicast-interface", defaults.networkInterface()));
        try {
            channels.groupOf(sectors.count() - 1);
        } catch (IllegalArgumentException wrong) {
            settings.fault("marketdata.multicast-group", String.valueOf(wrong.getMessage()));
        }
        return channels;
    }
}
