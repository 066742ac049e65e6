package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Polling;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the clients, and the parts of the page that a sandbox lacks, with one process of {@code ./bourse run}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LiveMarketIT {
    /** Those that the tests name. All hundred would cost more than the tests. */
    private static final List<String> STOCKS = List.of("AERO01", "AERO02", "BANK01", "BANK02", "TRAN10");

    @TempDir
    private static Path folder = Path.of("");

    private static @Nullable StandaloneProcess market;

    @BeforeAll
    static void start() throws Exception {
        BrowserSuite.compile();
        Path settings =
                Command.ROOT.resolve("webroot/test/browser/bourse.properties").toAbsolutePath();
        market = StandaloneProcess.start(
                folder,
                FreePorts.firstOf(NodePorts.OF_A_NODE),
                "--config",
                settings.toString(),
                "--gateway.binary=true",
                "--gateway.binary-port=0",
                "--participants.symbols=" + String.join(",", STOCKS),
                "--participants.rate=200",
                "--calendar=" + calendarAtNoon());
        await().pollInterval(Polling.SLOW).until(() -> STOCKS.stream().allMatch(LiveMarketIT::hasOffers));
    }

    @AfterAll
    static void stop() {
        if (market != null) {
            market.stop();
        }
    }

    /** Runs last, because it closes the market for a moment. The limit is for all tests of the page together. */
    @TestFactory
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @Order(Integer.MAX_VALUE)
    Stream<DynamicTest> thePageWorksInChromium() throws Exception {
        Map<String, String> server = Map.of("BOURSE_SERVER", address(), "BOURSE_PASSWORD_FILE", passwordFile());
        return new BrowserSuite(LiveMarketIT.class, List.of("--with=@live", "--without=@smoke"), server).run();
    }

    @Test
    void theStartShowsItsStepsAndAnnouncesACrowdThatTrades() {
        List<String> printed = Objects.requireNonNull(market).printed();

        assertThat(printed).anyMatch(line -> line.matches("\\[\\d/6] .+"));
        await().until(() -> printed.stream().anyMatch(line -> line.startsWith("Simulated traders are trading")));
    }

    @Test
    void theStartPrintsAtMostTenLines() {
        List<String> printed = Objects.requireNonNull(market).printed();
        await().until(() -> printed.stream().anyMatch(line -> line.startsWith("Settings, ports and logs")));

        Stream<String> beforeTheLastLine = printed.stream()
                .dropWhile(line -> !line.startsWith("Bourse is up"))
                .takeWhile(line -> !line.startsWith("Settings, ports and logs"))
                .filter(line -> !line.startsWith("A feed is failing"));

        assertThat(beforeTheLastLine).hasSizeBetween(1, 9);
    }

    @Test
    @DisplayName("The Python client installs from its wheel, runs the examples of its README, and passes its tests")
    void thePythonClientTrades() throws Exception {
        ClientReadme python = client("python");

        assertThat(python.runInPython())
                .containsPattern("bought \\d+\nopen 20\ncancelled 1\nnext trade \\d+ at \\d")
                .contains("positions 1", "Name: close, dtype: float64", "volume");
        python.shell("venv/bin/python -B -m unittest discover \"$SOURCE/tests\"");
    }

    @Test
    @DisplayName("The npm package installs, runs the examples of its README, and has their types")
    void theNpmPackageTrades() throws Exception {
        assertThat(client("typescript").runInNode())
                .containsPattern("bought \\d+\nopen 20\ncancelled 1\nnext trade \\d+ at \\d")
                .contains("positions 1");
    }

    @Test
    @DisplayName("The jar of the Java client runs the example of its README on Java 17")
    void theJavaClientTrades() throws Exception {
        assertThat(client("java").runInJava17()).containsPattern("(?s)bought \\d+ at .*open 20\ncancelled bid");
    }

    @Test
    @DisplayName("The TypeScript client passes its tests, and each WebSocket speaks as the AsyncAPI document says")
    void theTypeScriptClientTrades() throws Exception {
        shell(
                Map.of("BOURSE_URL", address(), "BOURSE_PASSWORD_FILE", passwordFile()),
                "sh webroot/build/maven.sh client-live-test");
    }

    private static ClientReadme client(String name) throws IOException {
        return new ClientReadme(name, Files.createDirectory(folder.resolve(name)), address(), binaryPort());
    }

    private static int binaryPort() throws IOException {
        Matcher logged = Pattern.compile("listening for binary orders at \\S+:(\\d+)")
                .matcher(Files.readString(folder.resolve("logs/bourse.log")));
        assertThat(logged.find()).as("the log names the binary port").isTrue();
        return Integer.parseInt(logged.group(1));
    }

    /** Trading hours in a zone where it is noon now. The day has a close to move, and does not end during the tests. */
    private static Path calendarAtNoon() throws IOException {
        ZoneOffset zone = ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour());
        return Files.writeString(
                folder.resolve("noon.calendar"), "zone " + zone + "\ndays monday-sunday\nsession 01:00-23:00\n");
    }

    private static boolean hasOffers(String symbol) {
        URI book = URI.create(address() + "/v1/marketdata/orderBook/L2?symbol=" + symbol);
        try (InputStream answer = book.toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8).contains("\"asks\":[{");
        } catch (IOException notListedYet) {
            return false;
        }
    }

    private static void shell(Map<String, String> environment, String command)
            throws IOException, InterruptedException {
        Command.Result result = Command.run(environment, "sh", "-c", "cd '" + Command.ROOT + "' && " + command);
        assertThat(result.code()).as("%s: %s", command, result).isZero();
    }

    private static String address() {
        return Objects.requireNonNull(market).page();
    }

    private static String passwordFile() {
        return folder.resolve(".bourse/gateway/operator-password").toString();
    }
}
