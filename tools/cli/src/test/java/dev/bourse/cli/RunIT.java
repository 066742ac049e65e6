package dev.bourse.cli;

import static dev.bourse.cli.Command.bourse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * One process of {@code ./bourse run} with its own PostgreSQL and Redis. It meets the examples of the README, the
 * commands that need a running market, and strangers. At last it loses power, starts again, and is stopped.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // start sets the fields before the first test
class RunIT {
    private static final List<String> STOCKS = List.of("AERO01", "AERO02");
    private static final int EXCHANGE_PORT = FreePorts.firstOf(NodePorts.OF_A_NODE);
    private static final String BOOK = "marketdata/orderBook/L2?symbol=";
    private static final String BID =
            "{'symbol':'AERO01','side':'buy','orderType':'limit','price':'1.00','quantity':'7','clientOrderId':'bid'}";

    /** The folders with the snapshots of the models, below that of the process. */
    private static final List<String> SNAPSHOTS = List.of(
            ".bourse/gateway/snapshots",
            "data/marketdata/snapshots",
            "data/reporting/snapshots",
            "data/history/snapshots");

    /** These warn of a busy machine, or of a write that the kill has torn. */
    private static final Pattern BY_CHANCE =
            Pattern.compile("BlockedThreadChecker|LatencyMonitor| c(om)?\\.h(azelcast)?\\.|Timeout \\d+| within "
                    + "|released before|running without PostgreSQL|RecordingEnd");

    @TempDir
    static Path folder;

    private static StandaloneProcess market;
    private static MarketApi api;
    private static String firstStart;

    @BeforeAll
    static void open() throws IOException {
        Command.writeScript(folder);
        start();
        STOCKS.forEach(RunIT::awaitOffers);
        firstStart = log();
    }

    /** The limits that protect against strangers are the default ones, except that for requests of market data. */
    private static void start() throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "--participants.stocks=" + STOCKS.size(),
                "--participants.seed=1",
                "--marketdata.max-requests=1000000",
                "--gateway.access-lifetime=1h",
                "--exchange.retained-snapshots=1000"));
        for (String group : List.of("exchange", "gateway", "marketdata", "reporting", "history")) {
            settings.add("--" + group + ".snapshot-interval=10s");
        }
        market = StandaloneProcess.start(folder, EXCHANGE_PORT, settings.toArray(String[]::new));
        api = new MarketApi(market.page());
    }

    @AfterAll
    static void end() {
        StandaloneProcess.kill(market.process());
    }

    @Test
    void theReadmePlacesAnOrderAndAnalysesAFile() throws Exception {
        assertThat(shell(String.join("", DocumentExamples.of("../README.md", "bash"))))
                .contains("\"status\":\"filled\"", "\"quantity\":\"10\"", "ACME");
        assertThat(folder.resolve("result/report.html")).isNotEmptyFile();
    }

    @Test
    void theFirstStartLogsNoWarning() {
        assertThat(warningsIn(firstStart)).isEmpty();
    }

    @Test
    void statusShowsTheProcess() {
        JsonObject cluster =
                new JsonObject(bourse("status", "--json", "--port=" + loggedPort("management at http://")));

        assertThat(cluster.getJsonArray("members").getJsonObject(0).getLong("process"))
                .isEqualTo(market.process().pid());
    }

    @Test
    void aTradeIsInTheReportsAndInTheHistory() throws Exception {
        MarketApi user = api.demoUser();
        buy(user, "AERO02");
        await().pollInterval(Polling.SLOW)
                .until(() -> !user.rows("reports/trades", "rows").isEmpty());
        String query = "SELECT symbol FROM trades GROUP BY symbol";
        await().pollInterval(Polling.SLOW)
                .until(() -> user.send("POST", "history/query", "{'sql':'" + query + "'}")
                        .body()
                        .contains("AERO02"));

        assertThat(shell("./bourse report trades --symbol AERO02 --url http://localhost:8080"))
                .contains(",AERO02,");
        assertThat(shell("./bourse sql --format csv '" + query + "'")).contains("AERO02");
    }

    @Test
    void aStrategyInPythonTrades() throws IOException {
        requirePython();
        Path strategy = Files.writeString(folder.resolve("once.py"), """
                from pathlib import Path
                from bourse_client import Strategy

                class Once(Strategy):
                    def on_start(self):
                        self.buy("AERO01", 1)

                    def on_fill(self, fill):
                        Path(__file__).with_name("fill").write_text(f"{fill.side} {fill.quantity:g} {fill.symbol}")
                        self.stop()
                """);

        bourse("trade", strategy.toString(), "--demo", "--symbols=AERO01", "--url=" + market.page());

        assertThat(folder.resolve("fill")).hasContent("buy 1 AERO01");
    }

    @Test
    void aBackupOfTheRunningMarketIsVerifiedRestoredAndInspected() throws IOException {
        buy(api.demoUser(), "AERO01");
        PastTrades past = PastTrades.of(api, "AERO01");
        Path backups = folder.resolve("backups");

        assertThat(onStores("backup", backups, folder)).contains("is complete").doesNotContain("WARNING");
        assertThat(bourse("verify", backups.toString())).contains(" is intact.");
        assertThat(onStores("restore", backups, folder.resolve("elsewhere"))).contains("on timeline 2");
        past.assertInspected(folder, backups);
    }

    @Test
    void everyPortListensOnLoopback() throws IOException {
        ports().assertOnLoopback();
    }

    @Test
    void theClusterRejectsOtherClientsAndMembers() throws IOException {
        ports().assertTheClusterRejectsStrangers();
    }

    @Test
    void withoutALoginNoHttpPortAllowsChangesOrShowsAccounts() throws Exception {
        ports().assertHttpNeedsALogin();
    }

    @Test
    void httpRefusesForeignPages() throws IOException {
        ports().assertHttpRefusesForeignPages();
    }

    @Test
    void strangersKeepNoUserOut() throws IOException {
        ports().assertStrangersKeepNoUserOut(api.demoUser());
    }

    @Test
    void theExchangeRejectsSessionsAndRecordingsWithoutASecret() {
        ports().assertTheExchangeNeedsASecret();
    }

    @Test
    void otherUsersCannotReadFilesOrSharedMemory() throws IOException {
        ports().assertOtherUsersCannotReadFiles();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void afterAPowerCutTheMarketGoesOnAsItWasAndStopsWithoutAWarning() throws IOException {
        storeAnEngine();
        await().pollInterval(Polling.SLOW).until(RunIT::hasAllSnapshots);
        MarketApi user = api.demoUser();
        MarketApi operator = api.operator(folder.resolve(".bourse/gateway"));
        STOCKS.forEach(stock -> buy(user, stock));
        assertThat(user.post("order", BID).getString("status")).isEqualTo("new");
        user.post("keys", "{'label':'bot','scopes':['read']}");
        await().pollInterval(Polling.SLOW).until(() -> !signalsOfTheEngine().isEmpty());
        STOCKS.forEach(stock -> changePhase(operator, stock, "halted"));
        // The crowd leaves a halted book.
        await().pollInterval(Polling.SLOW)
                .until(
                        () -> api.rows(BOOK + "AERO01", "bids"),
                        equalTo(List.of(JsonObject.of("price", "1.00", "quantity", "7", "orders", 1))));
        configure("set", "participants.rate=0");
        LiveAnalysis analysis = new LiveAnalysis(api, STOCKS);
        analysis.awaitAllTrades();
        await().pollInterval(Polling.SLOW)
                .until(() -> user.rows("reports/trades", "rows").size(), equalTo(STOCKS.size()));
        Map<String, Object> shown = everything(user);
        List<JsonObject> signals = analysis.signals();

        StandaloneProcess.kill(market.process());
        leaveWhatAPowerCutDoes();
        int logged = log().length();
        start();

        MarketApi sameUser = new MarketApi(market.page(), user.token());
        LiveAnalysis restarted = new LiveAnalysis(api, STOCKS);
        await().pollInterval(Polling.SLOW).until(() -> everything(sameUser), equalTo(shown));
        await().pollInterval(Polling.SLOW).until(() -> restarted.signals().containsAll(signals));
        assertThat(restarted.signals()).doesNotHaveDuplicates();
        assertThat(sameUser.post("order", BID).getBoolean("repeated")).isTrue();
        assertThat(configure("get")).contains("participants.rate = 0");
        assertTheMarketGoesOn(sameUser, new MarketApi(market.page(), operator.token()));

        market.stop();
        assertThat(warningsIn(log().substring(logged))).isEmpty();
    }

    /** Files that are not forced to the disk have only zeros, and those that grow end with zeros. */
    private static void leaveWhatAPowerCutDoes() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                if (name.matches("lock|head|.*-mark.*\\.dat")) {
                    Files.write(file, new byte[(int) Files.size(file)]);
                } else if (name.matches("\\d+\\.log|.*\\.(map|incr\\.aof)") || isNewestRows(file)) {
                    Files.write(file, new byte[4_096], StandardOpenOption.APPEND);
                }
            }
        }
        Files.writeString(
                folder.resolve("data/postgres/data/postmaster.pid"),
                ProcessHandle.current().pid() + "\n");
    }

    private static boolean isNewestRows(Path file) throws IOException {
        if (!file.toString().endsWith(".tsv")) {
            return false;
        }
        try (Stream<Path> ofTable = Files.list(file.resolveSibling(""))) {
            return ofTable.noneMatch(other -> other.toString().endsWith(".tsv") && other.compareTo(file) > 0);
        }
    }

    private static List<String> warningsIn(String log) {
        return log.lines()
                .filter(line -> line.matches("\\S+ (WARN|ERROR) .*")
                        && !BY_CHANCE.matcher(line).find())
                .toList();
    }

    /** The crowd, the stored engine and the records, which then must all agree with the exchange. */
    private static void assertTheMarketGoesOn(MarketApi user, MarketApi operator) {
        long newest = signalsOfTheEngine().getFirst().getLong("time");
        configure("unset", "participants.rate");
        STOCKS.forEach(stock -> changePhase(operator, stock, "continuous"));

        await().pollInterval(Polling.SLOW)
                .until(() -> signalsOfTheEngine().getFirst().getLong("time") > newest);
        awaitOffers("AERO01");
        buy(user, "AERO01");
        await().pollInterval(Polling.SLOW)
                .until(() -> user.rows("reports/trades", "rows").size(), equalTo(STOCKS.size() + 1));
        assertThat(operator.get("reports/reconciliation").getJsonArray("rows")).isEmpty();
    }

    /** What a user sees of the account and of the market, by path. */
    private static Map<String, Object> everything(MarketApi user) {
        Map<String, Object> answers = new TreeMap<>(new LiveAnalysis(user, STOCKS).statesAndCandles());
        List<String> lists = new ArrayList<>(List.of(
                "account balances",
                "orders orders",
                "positions positions",
                "keys keys",
                "instruments instruments",
                "reports/trades rows",
                BOOK + "AERO01 bids"));
        for (String stock : STOCKS) {
            lists.add("marketdata/trades?symbol=" + stock + " trades");
            lists.add("marketdata/candles?resolution=60&symbol=" + stock + " candles");
        }
        lists.stream().map(list -> list.split(" ")).forEach(list -> {
            List<JsonObject> rows = user.rows(list[0], list[1]);
            assertThat(rows).as(list[0]).isNotEmpty();
            answers.put(list[0], rows);
        });
        return answers;
    }

    private static void storeAnEngine() throws IOException {
        requirePython();
        Path engine = Files.writeString(folder.resolve("cents.py"), """
                INPUTS = ["last"]
                CLASSES = ["EVEN", "ODD"]
                def classify(state):
                    return CLASSES[round(state.last * 100) % 2]
                """);
        bourse("engine", "put", "cents", engine.toString(), "--redis.folder=" + folder.resolve("data/redis"));
    }

    /** The newest first. */
    private static List<JsonObject> signalsOfTheEngine() {
        return api.rows("analysis/signals?engine=cents", "signals");
    }

    private static boolean hasAllSnapshots() {
        return log().contains("snapshot of command ")
                && SNAPSHOTS.stream()
                        .map(name -> folder.resolve(name).toFile().list())
                        .allMatch(files -> files != null && files.length > 0);
    }

    /** Returns when market data shows the phase, and so all trades before it. A halt ends in two steps. */
    private static void changePhase(MarketApi operator, String stock, String phase) {
        String path = "instruments/" + stock + "/phase";
        await().pollInterval(Polling.SLOW)
                .until(
                        () -> String.valueOf(operator.call("PUT", path, "{'phase':'" + phase + "'}")
                                .getString("phase")),
                        equalTo(phase));
        await().pollInterval(Polling.SLOW)
                .until(() -> String.valueOf(api.get(BOOK + stock).getString("phase")), equalTo(phase));
    }

    private static void awaitOffers(String stock) {
        await().pollInterval(Polling.SLOW)
                .until(() -> !api.rows(BOOK + stock, "asks").isEmpty());
    }

    /** One share, which cannot be filled in pieces. */
    private static void buy(MarketApi user, String stock) {
        JsonObject order =
                user.post("order", "{'symbol':'" + stock + "','side':'buy','orderType':'market','quantity':'1'}");
        assertThat(order.getString("status")).as(order.encode()).isEqualTo("filled");
    }

    private static OpenPorts ports() {
        int web = URI.create(market.page()).getPort();
        return new OpenPorts(market.process(), folder, EXCHANGE_PORT, loggedPort("listening for FIX at "), web);
    }

    /** The port of the address that follows a text in the log. */
    private static int loggedPort(String text) {
        Pattern address = Pattern.compile(text + "127\\.0\\.0\\.1:(\\d+)\\D");
        await().until(() -> address.matcher(log()).find());
        return Integer.parseInt(
                address.matcher(log()).results().toList().getLast().group(1));
    }

    private static String log() {
        try {
            return Files.readString(folder.resolve("logs/bourse.log"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void requirePython() {
        assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
    }

    private static String shell(String commands) throws IOException, InterruptedException {
        return Command.shell(Map.of(), folder, commands.replace("http://localhost:8080", market.page()));
    }

    private static String configure(String... words) {
        List<String> arguments = new ArrayList<>(List.of("config"));
        arguments.addAll(List.of(words));
        arguments.add("--redis.folder=" + folder.resolve("data/redis"));
        return bourse(arguments.toArray(String[]::new));
    }

    /** Runs a command on the stores that {@code ./bourse run} has in a folder. */
    private static String onStores(String command, Path backups, Path site) {
        List<String> arguments = new ArrayList<>(List.of(command, backups.toString()));
        Map.of(
                        "exchange.directory", "data/exchange/node-0",
                        "gateway.folder", ".bourse/gateway",
                        "marketdata.folder", "data/marketdata",
                        "reporting.snapshot-folder", "data/reporting/snapshots",
                        "history.folder", "data/history",
                        "database.folder", "data/postgres",
                        "redis.folder", "data/redis")
                .forEach((key, store) -> arguments.add("--" + key + "=" + site.resolve(store)));
        return bourse(arguments.toArray(String[]::new));
    }
}
