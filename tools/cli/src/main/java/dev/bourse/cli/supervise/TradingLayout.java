package dev.bourse.cli.supervise;

import dev.bourse.cli.site.SiteLayout;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.web.proxy.Upstream;
import java.util.Map;
import java.util.Set;

/**
 * What {@code start all --trading} adds to the analysis: the nodes of an exchange, and one process with the gateway,
 * all services and the simulated participants.
 */
final class TradingLayout {
    static final String EXCHANGE = "exchange";
    static final String TRADING = "trading";
    static final int NODES = SiteLayout.TRADING_NODES;

    /** The sections of the settings of the trading process. */
    static final Set<String> SECTIONS = Set.of(
            "gateway",
            "marketdata",
            "reporting",
            "fix",
            "routing",
            "history",
            "participants",
            "payments",
            "identity",
            EXCHANGE);

    /** The settings with which data finds the exchange. */
    static final Set<String> ADDRESS =
            Set.of("exchange.members", "exchange.hosts", "exchange.port", "exchange.secrets");

    private static final Map<Upstream, Integer> PORTS =
            Map.of(Upstream.GATEWAY, 8090, Upstream.MARKETDATA, 8091, Upstream.REPORTING, 8093, Upstream.HISTORY, 8094);

    private TradingLayout() {}

    /** The settings that connect the processes. Values of the user take precedence. */
    static Map<String, String> settings(Settings settings) {
        Map<String, String> values = SiteLayout.TRADING.folders();
        PORTS.forEach((upstream, port) -> values.put(
                upstream.setting(),
                "http://127.0.0.1:" + settings.integer(upstream.group() + ".port", port, 1, 65_535)));
        values.put(
                MarketOptions.SIMULATED,
                String.valueOf(settings.text(MarketOptions.FILE).isEmpty()));
        values.put("data.feed", EXCHANGE);
        values.put("cluster.partitions", "16");
        values.put("state.bars", "1s:600");
        // The nodes share their processors with all other processes.
        values.put("exchange.heartbeat-timeout", "2s");
        values.put("exchange.election-timeout", "1s");
        values.replaceAll(settings::text);
        values.put("exchange.members", String.valueOf(NODES));
        return values;
    }
}
