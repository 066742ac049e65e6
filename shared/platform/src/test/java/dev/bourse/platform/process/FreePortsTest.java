package dev.bourse.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    /** Linux gives clients their ports from here on. Other systems begin even higher. */
    private static final int FIRST_EPHEMERAL = 32_768;

    @Test
    void aPortIsHandedOutOnceAndTheSystemGivesItToNoClient() throws IOException {
        List<Integer> ports = IntStream.range(0, 100)
                .parallel()
                .mapToObj(i -> FreePorts.tcp())
                .toList();

        assertThat(ports).doesNotHaveDuplicates().allMatch(port -> port < FIRST_EPHEMERAL);
        for (int port : ports) {
            listen(port).close();
        }
    }

    @Test
    void theBlockOfAnUnusedPortIsReservedAgainstOtherProcesses() {
        int port = FreePorts.tcp();

        assertThatThrownBy(() -> listen(port - port % 32).close()).isInstanceOf(BindException.class);
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
