package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.platform.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The verifier has to know each command that a node adds by itself. So a real node makes the run, and a new kind of
 * such a command fails here and not only in the scenarios.
 */
@SuppressWarnings("NullAway.Init") // the fields are set before the first test
class ExchangeVerifierIT {
    private static final int ORDERS = 2_000;

    private static ExchangeLoad load;
    private static OutputRecorder reader;

    /** A reader that has left before the last orders. */
    private static OutputRecorder incomplete;

    @BeforeAll
    static void trade(@TempDir Path folder) throws InterruptedException {
        NodeOptions options = NodeOptions.local(folder.resolve("node"), 0, 1, FreePorts.firstOf(NodePorts.OF_A_NODE))
                .withSyncLevel(0);
        try (SequencerNode node = SequencerNode.start(options, _ -> {})) {
            node.awaitStarted();
            try (ExchangeConnection connection = node.connect(Duration.ofMinutes(10), _ -> {});
                    OutputRecorder all = new OutputRecorder(connection.aeron(), connection.outputs(), false)) {
                reader = all;
                trade(connection);
                await(() -> reader.next() > load.lastOutput());
            }
        }
    }

    private static void trade(ExchangeConnection connection) {
        try (ExchangeLoad clients = new ExchangeLoad(connection, 4 * ORDERS, 1)) {
            load = clients;
            load.start();
            try (OutputRecorder first = new OutputRecorder(connection.aeron(), connection.outputs(), false)) {
                incomplete = first;
                await(() -> load.answered() > ExchangeCommands.SET_UP + ORDERS && first.next() > 1);
            }
            load.finish();
            await(load::isFinished);
        }
    }

    @Test
    void itAcceptsARunOfThisBuild() {
        ExchangeResult result = verifier(reader).result(Map.of(), CoreBuild.THIS.core());

        assertThat(result.faults()).isEmpty();
        assertThat(result.outputs()).isGreaterThan(result.commands());
    }

    @Test
    void itRejectsARunInWhichACommandCountedTwice() {
        CoreBuild.Core core = CoreBuild.THIS.core();
        AtomicInteger commands = new AtomicInteger();

        ExchangeResult result = verifier(reader).result(Map.of(), (command, offset, length, time, output) -> {
            core.apply(command, offset, length, time, output);
            if (commands.incrementAndGet() == ORDERS) {
                core.apply(command, offset, length, time, output);
            }
        });

        assertThat(result.faults()).singleElement().asString().contains("of an uninterrupted core");
    }

    @Test
    void itRejectsANodeThatLacksOutputs() {
        ExchangeVerifier verifier = verifier(reader);

        verifier.node(1, incomplete, true);

        assertThat(verifier.result(Map.of(), CoreBuild.THIS.core()).faults())
                .singleElement()
                .asString()
                .contains("of node 1");
    }

    @Test
    void itRejectsAnswersWhoseOutputsAreLost() {
        ExchangeResult result = verifier(incomplete).result(Map.of(), CoreBuild.THIS.core());

        assertThat(result.lost()).isPositive();
        assertThat(result.faults()).anyMatch(fault -> fault.contains("outputs that no reader received"));
    }

    private static ExchangeVerifier verifier(OutputRecorder outputs) {
        return new ExchangeVerifier(load.clients(), List.of(outputs), new ArrayList<>());
    }

    private static void await(BooleanSupplier condition) {
        assertThat(new Await().until(condition, RunContext.STEP_SECONDS))
                .as(load::state)
                .isTrue();
    }
}
