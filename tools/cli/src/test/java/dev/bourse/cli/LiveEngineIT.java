package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.classification.registry.EngineCommand;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import dev.bourse.servers.EmbeddedRedis;
import dev.bourse.state.StateGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that is stored in a running system gets what it names, without a setting or a restart. */
class LiveEngineIT {
    @TempDir
    Path folder;

    @Test
    void aProgramGetsItsIndicatorBarsAndNeighbourAndShowsItsTraceback() throws IOException {
        Assumptions.assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp())
                        .start();
                TestNode process =
                        TestNode.cluster().with("cluster.partitions", "1").start("state", "classification")) {
            Node node = process.node();
            Instrument acme = node.instruments()
                    .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 0))
                    .await();
            SimulatedData data = new SimulatedData(node, List.of(acme));
            FollowedSignals signals = new FollowedSignals(node);
            new StateGroup().deploy(node, Settings.of(Map.of())).await();
            ClassificationGroup classification = new ClassificationGroup();
            classification.deploy(node, settings(redis)).await();

            put(redis, "[]", "def side(state): raise SystemExit(7)");
            sendUntil(data, () -> engine(redis, "list").contains("File \"rules.py\", line 1, in side"));

            put(redis, "['sma_2_1m', 'bars_2_1m']", """
                def side(state):
                    return "UP" if abs(sum(state.bars_2_1m.close) / 2 - state.sma_2_1m) < 1e-9 else "DOWN"
                """);
            sendUntil(data, () -> !classes(signals).isEmpty());

            assertThat(classes(signals)).containsExactly("UP");
            classification.stop().await();
        }
    }

    private Settings settings(EmbeddedRedis redis) {
        return Settings.of(Map.of(
                "classification.python-engines",
                "true",
                "classification.payload-folder",
                folder.resolve("payloads").toString(),
                "classification.shadow-time",
                "0s",
                "redis.url",
                redis.url("classification")));
    }

    private void put(EmbeddedRedis redis, String inputs, String rules) throws IOException {
        Path program = Files.writeString(folder.resolve("trend.py"), """
            from rules import side
            INPUTS = %s
            CLASSES = ["UP", "DOWN"]
            def classify(state):
                return side(state)
            """.formatted(inputs));
        Path neighbour = Files.writeString(folder.resolve("rules.py"), rules);
        engine(redis, "put trend " + program);
        Files.delete(neighbour);
    }

    private static String engine(EmbeddedRedis redis, String arguments) {
        StringWriter text = new StringWriter();
        int code = CommandLines.of(new EngineCommand())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute((arguments + " --redis.url=" + redis.url()).split(" "));
        assertThat(code).as(text.toString()).isZero();
        return text.toString();
    }

    private static void sendUntil(SimulatedData data, BooleanSupplier condition) {
        await().pollInterval(Polling.SLOW).until(() -> {
            data.send(1);
            return condition.getAsBoolean();
        });
    }

    private static List<String> classes(FollowedSignals signals) {
        return signals.bySymbol().getOrDefault("ACME", List.of()).stream()
                .filter(signal -> signal.source().engine().equals("trend"))
                .map(Signal::signalClass)
                .toList();
    }
}
