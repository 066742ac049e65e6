package dev.bourse.platform.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a process, or prints why it cannot start. */
class ApplicationTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void allFaultsAreListedWithOneLineEach() {
        int code = run(Map.of(), "--state.sise=7", "--cluster.partitions=0", "extra");

        assertThat(code).isEqualTo(1);
        assertThat(lines(err))
                .containsExactly(
                        "bourse: 'extra' is not an option, options look like --web.port=8080",
                        "bourse: cluster.partitions: must be an integer from 1 to 4096,"
                                + " but is '0' (--cluster.partitions)",
                        "bourse: --state.sise is not known, did you mean --state.size?");
    }

    @Test
    void helpListsEverySettingWithItsDefaultDescriptionAndAllowedValues() {
        assertThat(run(Map.of(), "--help")).isZero();

        assertThat(lines(out))
                .containsSequence(
                        "--cluster.backups=1",
                        "    Number of backup copies of each log and checkpoint, in other members' directories.",
                        "    allowed: an integer from 0 to 6")
                .containsSequence("--state.size=10", "    allowed: an integer from 1 to 100")
                .contains("--management.token=");
    }

    @Test
    void aTakenPortIsReportedInOneLineWithAFix() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int code = run(
                    Map.of(), "--cluster.join=false", "--log.level=off", "--management.port=" + taken.getLocalPort());

            assertThat(code).isEqualTo(1);
            assertThat(lines(err))
                    .containsExactly("bourse: port " + taken.getLocalPort()
                            + " on 127.0.0.1 is in use, stop the process that is using it or choose another"
                            + " port with --management.port=PORT");
        }
    }

    @Test
    void anAddressOfAnotherMachineIsNotReportedAsATakenPort() {
        int code = run(Map.of(), "--cluster.join=false", "--log.level=off", "--management.host=203.0.113.9");

        assertThat(code).isEqualTo(1);
        assertThat(lines(err)).singleElement().asString().startsWith("bourse: cannot listen on port ");
    }

    @Test
    void anUnwritableLogIsReportedInOneLine(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("file")).resolve("bourse.log");

        assertThat(run(Map.of(), "--log.console=false", "--log.file=" + file)).isEqualTo(1);

        assertThat(lines(err))
                .containsExactly("bourse: the log " + file + " cannot be written, choose another with --log.file=FILE");
    }

    @Test
    void anInvalidClusterConfigurationIsReportedInOneLine(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("cluster.xml"), "<hazelcast><nonsense/>");

        int code = run(Map.of(), "--log.level=off", "--cluster.config=" + file);

        assertThat(code).isEqualTo(1);
        assertThat(lines(err)).hasSize(1);
        assertThat(lines(err)[0])
                .startsWith("bourse: cluster.config: " + file + " is not a valid Hazelcast configuration");
    }

    @Test
    void aGroupThatFailsToStartEndsTheProcessWithItsReason() {
        int code = run(
                Map.of("BOURSE_STATE_SIZE", "13"), "--cluster.join=false", "--log.level=off", "--management.port=0");

        assertThat(code).isEqualTo(1);
        assertThat(lines(err)).containsExactly("bourse: 13 brings bad luck, choose another state.size");
    }

    @Test
    void aRemovedSettingIsReportedAndTheStartGoesOn() {
        run(
                Map.of("BOURSE_STATE_SIZE", "13", "BOURSE_STATE_WINDOW_BUCKETS", "6"),
                "--cluster.join=false",
                "--log.console=false",
                "--log.level=off",
                "--management.port=0");

        assertThat(lines(err))
                .containsExactly(
                        "bourse: warning: state.window-buckets (BOURSE_STATE_WINDOW_BUCKETS) is no longer a setting and"
                                + " has no effect",
                        "bourse: 13 brings bad luck, choose another state.size");
    }

    private int run(Map<String, String> environment, String... arguments) {
        return new Application(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Clock.SYSTEM,
                        new StateGroup())
                .run(arguments, environment);
    }

    private static String[] lines(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8).split("\n");
    }

    private static final class StateGroup implements Group {
        @Override
        public String name() {
            return "state";
        }

        @Override
        public void check(Settings settings) {
            settings.integer("state.size", 10, 1, 100);
        }

        @Override
        public Future<?> deploy(Node node, Settings settings) {
            int size = settings.integer("state.size", 10, 1, 100);
            return size == 13
                    ? Future.failedFuture(new StartFailure("13 brings bad luck, choose another state.size"))
                    : Future.succeededFuture();
        }
    }
}
