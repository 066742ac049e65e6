package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node restarts after its process was killed. */
class KilledNodeIT {
    private static final int PAGE = 4_096;

    @TempDir
    Path directory;

    @Test
    @DisplayName("A node killed during a write restarts without the incomplete fragment and with all answered commands")
    void startsAfterAnIncompleteWrite() throws Exception {
        int port = FreePorts.firstOf(NodePorts.OF_A_NODE);
        NodeOptions options = NodeUnderTest.options(directory, 0, 1, port);
        TestMarket market = new TestMarket();
        List<byte[]> sent = new ArrayList<>(market.opening());
        sent.addAll(market.orders(1_000));
        NodeProcess process = NodeProcess.start(directory, 0, 1, port);
        try (MediaDriver driver = NodeUnderTest.clientDriver(directory, options);
                TestClient client = new TestClient(
                        driver.aeronDirectoryName(),
                        new ClientOptions(
                                options.ingressEndpoints(),
                                NodeUnderTest.gateway(options),
                                "127.0.0.1",
                                4_096,
                                1_344,
                                Duration.ofMinutes(2),
                                Duration.ofMillis(50)))) {
            client.sendAll(sent);
            client.awaitAnswers();
            process.kill();
            appendIncompleteFragment(options);

            List<String> ends = new ArrayList<>();
            try (SequencerNode node = SequencerNode.start(options, ends::add)) {
                byte[] mark = market.markSnapshot(1);
                sent.add(mark);
                client.send(mark);
                client.awaitAnswers();

                List<String> outputs = client.outputs(options.outputSources("127.0.0.1"), 1, client.lastOutput());
                assertThat(outputs).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
                assertThat(node.ended()).isNull();
            }
            assertThat(ends).isEmpty();
            assertThat(client.unknown).isEmpty();
        } finally {
            process.kill();
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
    }

    /** Appends the header of a fragment that ends in the next page, without its data. */
    private static void appendIncompleteFragment(NodeOptions options) throws IOException {
        long recording;
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            recording = log.findLastTermRecordingId();
        }
        Path file = options.archiveDirectory().resolve(recording + "-0.rec");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer length = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            long at = 0;
            channel.read(length.clear(), at);
            while (length.getInt(0) > 0) {
                at += (length.getInt(0) + 31) & -32;
                channel.read(length.clear(), at);
            }
            length.clear().putInt(0, (int) (PAGE - at % PAGE) + 64);
            channel.write(length.rewind(), at);
            channel.write(
                    ByteBuffer.wrap(new byte[] {HeaderFlyweight.HDR_TYPE_DATA}),
                    at + HeaderFlyweight.TYPE_FIELD_OFFSET);
        }
    }
}
