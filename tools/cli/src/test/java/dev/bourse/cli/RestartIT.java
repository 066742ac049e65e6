package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops {@code ./bourse run} while its crowd trades, kills it after the next start, and restores a moment from the
 * archive of the third. {@link RunIT} has one restart, and looks at more.
 */
@Tag("long")
class RestartIT {
    private static final List<String> STOCKS = List.of("AERO01", "AERO02", "AERO03", "AERO04", "AERO05");

    @TempDir
    private Path folder;

    private final int exchangePort = FreePorts.firstOf(NodePorts.OF_A_NODE);
    private final List<StandaloneProcess> started = new ArrayList<>();

    @AfterEach
    void endAll() {
        started.forEach(each -> StandaloneProcess.kill(each.process()));
    }

    @Test
    void chartsSignalsAndStatesAreTheSameAfterAStopAndAfterACrashAndThePastCanBeRestored() throws Exception {
        LiveAnalysis trading = start(1_000);
        trading.awaitSignals();
        List<JsonObject> first = trading.signals();
        PastTrades past = PastTrades.of(trading.api(), STOCKS.getFirst());
        started.getLast().stop();

        LiveAnalysis quiet = start(0);
        quiet.awaitAllTrades();
        // The candles come from the state group, and say nothing about classification.
        await().pollInterval(Polling.SLOW).until(() -> quiet.signals().containsAll(first));
        Map<String, Object> shown = quiet.statesAndCandles();
        List<JsonObject> signals = quiet.signals();
        // The next start does not wait until the servers of this one have ended.
        started.getLast().process().destroyForcibly().waitFor();

        Path archive = folder.resolve("backup");
        LiveAnalysis restarted = start(0, "--exchange.archive=" + archive, "--exchange.archive-interval=2s");
        restarted.awaitAllTrades();
        await().pollInterval(Polling.SLOW).until(restarted::statesAndCandles, equalTo(shown));
        await().pollInterval(Polling.SLOW).until(restarted::signals, equalTo(signals));
        assertThat(signals).doesNotHaveDuplicates();
        // The index is archived last.
        await().until(() -> Files.exists(archive.resolve("index")));
        started.getLast().stop();

        past.assertInspected(folder, archive);
    }

    private LiveAnalysis start(int rate, String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "--participants.stocks=" + STOCKS.size(),
                "--participants.rate=" + rate,
                "--participants.seed=1",
                "--marketdata.max-requests=1000000"));
        settings.addAll(List.of(more));
        started.add(StandaloneProcess.start(folder, exchangePort, settings.toArray(String[]::new)));
        return new LiveAnalysis(new MarketApi(started.getLast().page()), STOCKS);
    }
}
