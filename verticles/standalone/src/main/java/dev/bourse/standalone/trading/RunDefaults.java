package dev.bourse.standalone.trading;

import dev.bourse.adapter.data.ExchangeFeed;
import dev.bourse.data.feed.Feeds;
import dev.bourse.exchange.ExchangeGroup;
import dev.bourse.platform.cluster.replay.LogFolder;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.standalone.participants.ParticipantsOptions;
import java.nio.file.Path;
import java.util.List;

/**
 * The defaults of {@code ./bourse run} that depend on the feed: the kind of market, and where the analysis is stored.
 */
public final class RunDefaults {
    /** A user who gives one of these settings asks for an exchange. */
    private static final List<String> MARKET_KEYS = List.of(
            MarketOptions.FILE,
            MarketOptions.SIMULATED,
            ParticipantsOptions.REPLAY,
            ParticipantsOptions.SCENARIO,
            ParticipantsOptions.SEED,
            ParticipantsOptions.SYMBOLS,
            ParticipantsOptions.RATE);

    private RunDefaults() {}

    /**
     * Chooses a signal service for an external feed or a file, and otherwise a simulated market. Only local settings
     * count, so the shared configuration cannot change the kind of market.
     */
    public static MarketOptions market(Settings settings) {
        List<String> feeds = settings.local(Feeds.SETTING).map(Feeds::names).orElse(List.of());
        if (!feeds.contains(ExchangeFeed.NAME)
                && !feeds.stream().allMatch(Feeds.GENERATOR::equals)
                && MARKET_KEYS.stream().allMatch(key -> settings.local(key).isEmpty())) {
            settings.provide(MarketOptions.TRADING, "false");
        }
        if (MarketOptions.from(settings).trading()
                && settings.text(MarketOptions.FILE).isEmpty()) {
            settings.provide(MarketOptions.SIMULATED, "true");
        }
        return MarketOptions.from(settings);
    }

    /** The names of the configured feeds. */
    static List<String> feeds(Settings settings) {
        return Feeds.names(
                settings.text(Feeds.SETTING, market(settings).trading() ? ExchangeFeed.NAME : Feeds.GENERATOR));
    }

    /**
     * Persists the analysis of live feeds. External feeds have a separate folder, so the demo's instruments never
     * appear among them. A file or the generator starts from the beginning each time.
     */
    static void persistAnalysis(Settings settings) {
        List<String> feeds = feeds(settings);
        if (feeds.stream().noneMatch(Feeds::isLive)) {
            return;
        }
        // A feed from the shared configuration has replaced the exchange's feed at runtime, and continues its analysis.
        boolean ofExchange = feeds.contains(ExchangeFeed.NAME)
                || (market(settings).trading() && settings.local(Feeds.SETTING).isEmpty());
        boolean alone = !settings.flag("cluster.join", false);
        if (ofExchange) {
            settings.provide(
                    LogFolder.KEY,
                    ExchangeGroup.folder(settings).resolve("analysis").toString());
            settings.provide("state.bars", "1s:600");
        } else {
            Path folder = alone ? LogFolder.STANDALONE : LogFolder.ofCluster(settings);
            settings.provide(LogFolder.KEY, folder.toString());
        }
        if (alone && (ofExchange || settings.local(LogFolder.KEY).isEmpty())) {
            // Each partition has a log to replay and checkpoints to fsync. An explicit folder may have 64 already.
            settings.provide("cluster.partitions", "8");
            if (!ofExchange && settings.local("cluster.partitions").orElse("8").equals("8")) {
                // The same total as with 64 partitions, so that clients can resume after a large backfill.
                settings.provide("log.signals-megabytes", "8");
            }
        }
    }
}
