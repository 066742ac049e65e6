package dev.bourse.platform.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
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
    void theBlockOfAnUnusedPortIsReservedWithoutAcceptingConnections() {
        int first = FreePorts.tcp() / 32 * 32;

        assertThatThrownBy(() -> listen(first).close()).isInstanceOf(BindException.class);
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), first).close())
                .isInstanceOf(ConnectException.class);
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
