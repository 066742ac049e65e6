package dev.bourse.cli;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.store.ProcessConfiguration;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All groups of {@code ./bourse run} in this JVM. */
final class LiveMarket implements AutoCloseable {
    private final TestNode node = TestNode.alone();
    private final EmbeddedPostgres database;
    private final TradingGroup trading = new TradingGroup(why -> {});
    private final WebGroup web = trading.page();
    private final List<Group> groups =
            List.of(new DataGroup(trading::feed), new StateGroup(), new ClassificationGroup(), web, trading);

    private final Settings settings;

    private LiveMarket(Path folder, Map<String, String> further) {
        database =
                EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp()).start();
        Map<String, String> values = new HashMap<>(further);
        values.putAll(database.settings());
        values.put("exchange.directory", folder.resolve("exchange").toString());
        values.put("exchange.port", String.valueOf(FreePorts.firstOf(10)));
        values.put("gateway.folder", folder.resolve("gateway").toString());
        values.put("marketdata.folder", folder.resolve("marketdata").toString());
        values.put("reporting.snapshot-folder", folder.resolve("reporting").toString());
        values.put("history.folder", folder.resolve("history").toString());
        for (String group : List.of("web", "gateway", "fix", "marketdata", "history", "reporting")) {
            values.put(group + ".port", "0");
        }
        values.put("marketdata.max-requests", "1000000");
        settings = Settings.of(values);
        groups.forEach(group -> group.check(settings));
        if (!settings.faults().isEmpty()) {
            throw new IllegalStateException(settings.faults().toString());
        }
        for (Group group : groups.reversed()) {
            group.deploy(node.node(), settings).await();
        }
    }

    static LiveMarket start(Path folder, Map<String, String> further) {
        return new LiveMarket(folder, further);
    }

    /** Applies the changes of a configuration, as a process does. */
    void follow(ProcessConfiguration configuration) {
        configuration.follow(settings.live(), "market", next -> groups.forEach(group -> group.check(next)));
    }

    MarketApi api() {
        return new MarketApi("http://127.0.0.1:" + web.port());
    }

    @Override
    public void close() {
        groups.reversed().forEach(group -> group.stop().await());
        node.close();
        database.close();
    }
}
