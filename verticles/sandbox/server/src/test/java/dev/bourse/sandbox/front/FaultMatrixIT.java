package dev.bourse.sandbox.front;

import static dev.bourse.sandbox.front.FaultedProgram.BROKEN;
import static dev.bourse.sandbox.front.FaultedProgram.SYMBOL;
import static dev.bourse.sandbox.front.FaultedProgram.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each fault over each protocol, as a program sees it. A lasting fault is set to an hour and ended by the test, so that
 * nothing depends on the speed of the machine.
 */
@ParameterizedClass
// Alpaca's comes last, because the stock queues orders in a halt from its first request on.
@ValueSource(strings = {"binance-rest", "binance-socket", "bourse-rest", "bourse-socket", "fix", "alpaca"})
class FaultMatrixIT {
    private static final String FILL = "\"x\":\"TRADE\"|\"event\":\"(executed|fill|partial_fill)\"|\\|150=F\\|";
    private static final String BOOK = "depthUpdate|\"type\":\"change\"|\\|35=X\\|";
    private static final String OPEN = "\"status\":\"(NEW|new|open|pending_new)\"|\\|39=0\\|";
    private static final String FILLED = "\"status\":\"(FILLED|filled)\"|\\|39=2\\|";
    private static final String UNKNOWN = "-2013|unknown-order|order not found";
    private static final int OTHER_ACCOUNT = 1;
    private static final Map<String, FaultedProgram> PROGRAMS = new HashMap<>();
    private static Vertx vertx;
    private static Sandbox sandbox;

    private final String protocol;
    private final FaultedProgram program;
    private final String id = newId();

    FaultMatrixIT(String protocol) {
        this.protocol = protocol;
        SandboxTrader trader = sandbox.traders().stream()
                .filter(each -> each.name().equals(protocol))
                .findAny()
                .orElseThrow();
        boolean byRest = protocol.endsWith("-rest");
        program = PROGRAMS.computeIfAbsent(protocol, _ -> switch (protocol) {
            case "fix" -> new FaultedFixProgram(sandbox, trader);
            case "alpaca" -> new FaultedJsonProgram.OfAlpaca(vertx, sandbox, trader);
            case "bourse-rest", "bourse-socket" -> new FaultedJsonProgram.OfBourse(vertx, sandbox, trader, byRest);
            default -> new FaultedJsonProgram.OfBinance(vertx, sandbox, trader, byRest);
        });
    }

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        sandbox = await(Sandbox.start(SandboxOptions.DEFAULTS
                .withEmptyMarket()
                .withPaused(true)
                .withScenario(SandboxScenario.parse("test", """
                rateLimits: false
                traders:
                  - {name: other, balances: &rich {USD: 1000000, AERO01: 10000}}
                  - {name: binance-rest, balances: *rich}
                  - {name: binance-socket, balances: *rich}
                  - {name: bourse-rest, balances: *rich}
                  - {name: bourse-socket, balances: *rich}
                  - {name: fix, balances: *rich}
                  - {name: alpaca, balances: *rich}
                """))));
    }

    @AfterAll
    static void stop() {
        PROGRAMS.values().forEach(FaultedProgram::close);
        await(vertx.close());
        await(sandbox.stop());
    }

    @BeforeEach
    void connect() {
        program.connect();
        program.forget();
    }

    @AfterEach
    void theProgramCanTradeAgain() {
        script("");
        program.connect();
        passAnotherOrder();
        await(sandbox.market()
                .call(market -> market.send(market.writer().cancelAllOfInstrument(0, market.instrument(SYMBOL)))));
    }

    @ParameterizedTest
    @CsvSource({"lost-answer,1", "lost-request,0"})
    void aTimeoutDoesNotTellWhetherTheOrderWasExecuted(String fault, int open) {
        script("{'fault':'" + fault + "','duration':'1ms'}");

        Future<String> answer = program.buy(id, "99.00");

        awaitFired();
        if (protocol.equals("fix")) {
            await(program.query(id));
            assertThat(answer.isComplete()).isFalse();
        } else {
            assertThat(await(answer))
                    .contains("\"status\":504", byProtocol("-1007", "unknown-outcome", "", "timed out"));
        }
        assertThat(openOrders()).isEqualTo(open);
    }

    @Test
    void aTimeoutCanHaveNoAnswerAtAll() {
        script("{'fault':'lost-answer','ending':'silence'}");

        Future<String> answer = program.buy(id, "99.00");

        awaitFired();
        assertThat(await(program.query(id))).containsPattern(OPEN);
        assertThat(answer.isComplete()).isFalse();
    }

    @Test
    void aRefusedRequestSucceedsWhenItIsRepeated() {
        script("{'fault':'refusal'},{'fault':'refusal','on':'cancel'}");

        assertThat(await(program.buy(id, "99.00")))
                .contains(byProtocol("-1001", "overloaded", "|150=8|", "\"status\":503"));
        assertThat(await(program.buy(id, "99.00"))).containsPattern(OPEN);
        assertThat(await(program.cancel(id))).contains(byProtocol("-1001", "overloaded", "|35=9|", "\"status\":503"));
        assertThat(openOrders()).isOne();
        await(program.cancel(id));
        assertThat(openOrders()).isZero();
    }

    @Test
    void aFillArrivesBeforeAnAnswerThatCallsTheOrderNew() {
        script("{'fault':'fill-before-answer','duration':'1h'}");

        Future<String> answer = program.buy(id, "99.00");

        program.awaitReceived(1, FILL, id);
        assertThat(answer.isComplete()).isFalse();
        script("");
        assertThat(await(answer)).containsPattern(OPEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cancel", "replace"})
    void aFillCrossesARequestEvenDeepInTheBook(String request) {
        other(Side.BUY, 99_00);
        other(Side.BUY, 60_00);
        await(program.buy(id, "60.00"));
        other(Side.BUY, 60_00);
        script("{'fault':'fill-crosses-" + request + "'}");

        String answer = await(request.equals("cancel") ? program.cancel(id) : program.replace(id, "61.00"));

        assertThat(answer).contains(byProtocol("-2011", "unknown-order", "|35=9|", "\"status\":422"));
        assertThat(await(program.query(id))).containsPattern(FILLED);
        assertThat(count(market -> market.view().openOrders()))
                .as("the order behind it")
                .isOne();
    }

    @Test
    void aRestingOrderIsPartlyFilledInPieces() {
        script("{'fault':'fill-in-pieces','pieces':4}");

        await(program.buy(id, "99.00"));

        program.awaitReceived(4, FILL, id);
        assertThat(await(program.query(id)))
                .contains(byProtocol(
                        "\"executedQty\":\"10", "\"filledQuantity\":\"10", "|14=10|", "\"filled_qty\":\"10"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void anOrderThatTakesIsFilledInPiecesWhateverTheSpread(int spread) {
        other(Side.SELL, 100_00);
        other(Side.BUY, 100_00 - spread);
        script("{'fault':'fill-in-pieces','pieces':4}");

        await(program.buy(id, "100.00"));

        program.awaitReceived(5, FILL, id);
        awaitFired();
        assertThat(openOrders()).isZero();
        assertThat(count(market -> market.view().openOrders(market.house()))).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"late-report", "stream-silence", "dead-stream"})
    void aReportIsHeldBackAndThenArrives(String fault) {
        fillWith("{'fault':'" + fault + "','on':'fill'" + (fault.equals("dead-stream") ? "}" : ",'duration':'1h'}"));
        if (fault.equals("late-report") && program instanceof FaultedJsonProgram.OfBinance) {
            passAnotherOrder();
        }
        assertThat(program.received(FILL, id)).isEmpty();
        script("");

        program.awaitReceived(1, FILL, id);
        assertThat(handlingsOfFill()).containsExactly(Handling.DELAYED, Handling.DELIVERED);
    }

    @Test
    void aReportIsDoubled() {
        fillWith("{'fault':'doubled-report'}");

        List<String> both = program.awaitReceived(2, FILL, id);

        assertThat(both.getLast()).contains(byProtocol(both.getFirst(), both.getFirst(), "|97=Y|", both.getFirst()));
        assertThat(handlingsOfFill()).containsExactly(Handling.DELIVERED, Handling.REPEATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing-report", "stream-close"})
    void aLostReportComesBackOnlyInFix(String fault) {
        fillWith("{'fault':'" + fault + "','on':'fill'}");
        if (fault.equals("stream-close")) {
            assertThat(program.awaitReceived(1, BROKEN).getFirst())
                    .endsWith(byProtocol("1006", "1006", BROKEN, "1006"));
            program.connect();
        }

        passAnotherOrder();

        assertThat(program.received(FILL, id))
                .hasSize(protocol.equals("fix") ? 1 : 0)
                .allMatch(report -> report.contains("|43=Y|"));
        assertThat(await(program.query(id))).containsPattern(FILLED);
    }

    @Test
    void aMarketStreamHasAGap() {
        if (protocol.equals("alpaca")) {
            // Its streams have no book.
            return;
        }
        other(Side.BUY, 91_01);
        program.awaitReceived(1, BOOK, "91\\.01");
        script("{'fault':'stream-gap'}");

        other(Side.BUY, 91_02);
        awaitFired();
        other(Side.BUY, 91_03);
        passAnotherOrder();
        other(Side.BUY, 91_04);

        program.awaitReceived(1, BOOK, "91\\.04");
        assertThat(program.received(BOOK, "91\\.02")).isEmpty();
    }

    @Test
    void anAnswerIsStaleOnce() {
        script("{'fault':'stale-answer'}");
        await(program.buy(id, "99.00"));
        await(program.query(id));
        await(program.query(id));
        other(Side.SELL, 99_00);
        program.awaitReceived(1, FILL, id);

        assertThat(await(program.query(id))).containsPattern(OPEN);
        assertThat(await(program.query(id))).containsPattern(FILLED);
    }

    @Test
    void aRateLimitLastsAndSaysHowLong() {
        script("{'fault':'rate-limit','duration':'1h'}");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(await(program.buy(id, "99.00")))
                    .contains(
                            byProtocol("-1003", "\"status\":429", "too-many-requests", "\"status\":429"),
                            byProtocol("retryAfter", "retryAfter", "Wait for", "retryAfter"));
        }
        assertThat(openOrders()).isZero();
    }

    @Test
    void aWrongClockRefusesTimestamps() {
        script("{'fault':'wrong-clock','on':'request','duration':'1h'}");

        if (protocol.equals("alpaca")) {
            assertThat(await(program.buy(id, "99.00")))
                    .as("without a timestamp")
                    .containsPattern(OPEN);
            return;
        }
        String answer = await(
                program instanceof FaultedJsonProgram.OfBourse own && !own.byRest
                        ? own.logIn()
                        : program.buy(id, "99.00"));

        assertThat(answer + program.received()).contains(byProtocol("-1021", "invalid-signature", "|373=10|", ""));
        if (program instanceof FaultedJsonProgram.OfBinance binance) {
            String time =
                    await(binance.rest("GET", "/api/v3/time", Map.of(), "")).replaceAll(".*:|}", "");
            binance.clockOffsetMillis = Long.parseLong(time) - Clock.SYSTEM.millis();
            assertThat(await(program.buy(id, "99.00")))
                    .as("with the venue's time")
                    .containsPattern(OPEN);
            binance.clockOffsetMillis = 0;
        }
    }

    @Test
    void maintenanceIsAnnouncedAndExecutesNothing() {
        script("{'fault':'maintenance','duration':'1h'}");

        assertThat(await(program.buy(id, "99.00")))
                .contains(byProtocol("-1001", "exchange-unavailable", "exchange-unavailable", "\"status\":503"));

        reconnect();
        assertThat(program.received(byProtocol("serverShutdown", "with 1001", "58=maintenance", "with 1001")))
                .isNotEmpty();
        assertThat(openOrders()).isZero();
    }

    @Test
    void aFailoverBreaksAllConnectionsAfterTheOrderIsExecuted() {
        script("{'fault':'failover','duration':'1h'}");

        assertThat(await(program.buy(id, "99.00"))).isEqualTo(BROKEN);

        reconnect();
        assertThat(await(program.query(id))).containsPattern(OPEN);
    }

    @Test
    void aProgramHearsNothingOfItsOrderUntilItIsKilled() {
        CompletableFuture<Void> killed = new CompletableFuture<>();
        await(sandbox.front().control(protocol, Optional.of(_ -> killed)));
        script("{'fault':'kill'}");

        Future<String> answer = program.buy(id, "99.00");
        awaitFired();
        other(Side.SELL, 99_00);
        await().until(this::handlingsOfFill, equalTo(List.of(Handling.DELAYED)));
        assertThat(answer.isComplete()).isFalse();
        assertThat(program.received(id)).isEmpty();
        killed.complete(null);

        assertThat(await(answer)).isEqualTo(BROKEN);
        reconnect();
        assertThat(await(program.query(id))).containsPattern(FILLED);
    }

    @Test
    void aProgramGetsItsAnswerBeforeARestart() {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        await(sandbox.front().control(protocol, Optional.of(_ -> stopped)));
        script("{'fault':'restart'}");

        assertThat(await(program.buy(id, "99.00"))).containsPattern(OPEN);
        awaitFired();
        stopped.complete(null);

        reconnect();
        assertThat(await(program.query(id))).containsPattern(OPEN);
    }

    @Test
    void aHaltRefusesOrQueuesOrders() {
        script("{'fault':'halt','duration':'1h'}");

        other(Side.SELL, 99_00);

        String answer = await(program.buy(id, "99.00"));

        boolean queues = protocol.equals("alpaca");
        assertThat(answer).containsPattern(queues ? "\"status\":200" : "(?i)closed|halted");
        assertThat(openOrders()).isEqualTo(queues ? 1 : 0);
        await(sandbox.market()
                .call(market -> market.send(market.writer().cancelAllOfInstrument(0, market.instrument(SYMBOL)))));
    }

    @Test
    void aJumpOfThePriceFillsTheOrdersInItsWay() {
        other(Side.BUY, 100_00);
        await(program.buy(newId(), "100.01"));
        other(Side.SELL, 100_01);
        await(program.buy(id, "96.00"));
        script("{'fault':'price-jump','on':'cancel','percent':-5}");

        await(program.cancel(id));

        program.awaitReceived(1, FILL, id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void queriesDenyANewOrderButACancelFindsIt(boolean answerIsLost) {
        String older = newId();
        await(program.buy(older, "98.00"));
        script("{'fault':'unknown-order','duration':'1h'}"
                + (answerIsLost ? ",{'fault':'lost-answer','ending':'silence'}" : ""));
        program.buy(id, "99.00");
        awaitAnswerToOrder();

        assertThat(await(program.query(older))).containsPattern(OPEN);
        assertThat(transcript().fired()).hasSize(answerIsLost ? 1 : 0);
        assertThat(await(program.query(id))).containsPattern(UNKNOWN);
        assertThat(await(program.openOrders())).contains(older).doesNotContain(id);
        await(program.cancel(older));
        assertThat(await(program.openOrders())).doesNotContain(older, id);
        await(program.cancel(id));

        assertThat(openOrders()).isZero();
        assertThat(transcript().fired()).hasSize(answerIsLost ? 2 : 1);
        long deceived = transcript().fired().getLast().call();
        assertThat(transcript().entries())
                .anyMatch(entry -> entry instanceof TranscriptEntry.Answered truth
                        && truth.call() == deceived
                        && truth.answer().isAccepted())
                .anyMatch(entry -> entry instanceof TranscriptEntry.Received told
                        && told.call() == deceived
                        && told.outcome() == Outcome.REFUSED);
        script("");
        assertThat(await(program.query(id))).doesNotContainPattern(UNKNOWN);
    }

    @Test
    void anOrderIsNotDeniedAfterTheDuration() {
        script("{'fault':'unknown-order','duration':'0ms'}");

        await(program.buy(id, "99.00"));

        assertThat(await(program.query(id))).containsPattern(OPEN);
        assertThat(transcript().fired()).isEmpty();
    }

    @Test
    void theDenialWaitsForAnOrderThatIsAskedFor() {
        script("{'fault':'unknown-order','duration':'1h'}");
        String unasked = newId();
        await(program.buy(unasked, "98.00"));
        await(program.buy(id, "99.00"));

        assertThat(await(program.query(id))).containsPattern(UNKNOWN);
        assertThat(await(program.query(unasked))).containsPattern(OPEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"query", "list", "order", "time"})
    void anOrderThatHasTimedOutIsExecutedWhenItHasBeenOvertaken(String by) {
        script("{'fault':'late-execution','duration':'" + (by.equals("time") ? "1ms" : "1h") + "'}");
        Future<String> answer = program.buy(id, "99.00");
        awaitFired();
        if (!protocol.equals("fix")) {
            assertThat(await(answer)).contains("\"status\":504");
        }

        if (!by.equals("time")) {
            assertThat(await(program.cancel(newId())))
                    .contains(byProtocol("-2011", "unknown-order", "|35=9|", "\"status\":404"));
            assertThat(openOrders()).isZero();
        }
        switch (by) {
            case "query" -> assertThat(await(program.query(id))).containsPattern(UNKNOWN);
            case "list" -> assertThat(await(program.openOrders())).doesNotContain(id);
            case "order" -> passAnotherOrder();
            default -> {}
        }

        awaitAnswerToOrder();
        program.awaitReceived(1, "\"event\"|\\|150=0\\|", id);
        assertThat(await(program.query(id))).containsPattern(OPEN);
    }

    @Test
    void aLateOrderIsExecutedAlthoughItsConnectionHasGone() {
        script("{'fault':'late-execution','duration':'1h'},{'fault':'maintenance','on':'cancel','duration':'1h'}");
        program.buy(id, "99.00");
        awaitFired();

        await(program.cancel(id));
        reconnect();

        await().until(this::openOrders, equalTo(1L));
    }

    /** Waits until the venue has answered the test's order, whatever the program has got. */
    private void awaitAnswerToOrder() {
        await().until(() -> {
            List<TranscriptEntry> entries = transcript().entries();
            return entries.stream()
                    .anyMatch(entry -> entry instanceof TranscriptEntry.Requested order
                            && order.request().clientOrderId().equals(id)
                            && entries.stream()
                                    .anyMatch(later -> later instanceof TranscriptEntry.Answered answer
                                            && answer.call() == order.call()));
        });
    }

    @ParameterizedTest
    @CsvSource({"manual-cancel,CANCELED,requested", "venue-cancel,EXPIRED,kill-switch"})
    void anOrderThatOthersEndIsGoneBeforeTheNextRequest(String fault, String status, String reason) {
        script("{'fault':'" + fault + "'}");

        assertThat(await(program.buy(id, "99.00"))).containsPattern(OPEN);

        assertThat(await(program.query(id))).contains(byProtocol(status, "cancelled", "|39=4|", "canceled"));
        program.awaitReceived(1, byProtocol(status, reason, "\\|150=4\\|", "canceled"), id);
        awaitFired();
    }

    @Test
    void aPersonTradesOnTheAccountBeforeAndWhileTheProgramRuns() {
        script("{'fault':'old-position','symbol':'" + SYMBOL + "'},{'fault':'manual-trade'}");

        await(program.buy(id, "10.00"));

        assertThat(await(program.query(id))).containsPattern(OPEN);
        assertThat(transcript().fired()).hasSize(2);
        assertThat(count(market -> market.view()
                        .available(
                                program.trader.account(),
                                market.view().priced(market.instrument(SYMBOL)).baseAssetId())))
                .isZero();
    }

    private static String newId() {
        return UUID.randomUUID().toString();
    }

    private String byProtocol(String binance, String bourse, String fix, String alpaca) {
        return switch (protocol) {
            case "fix" -> fix;
            case "alpaca" -> alpaca;
            default -> program instanceof FaultedJsonProgram.OfBinance ? binance : bourse;
        };
    }

    private void script(String items) {
        await(sandbox.front()
                .inject(protocol, FaultScript.read(new JsonArray("[" + items.replace('\'', '"') + "]").getList())));
    }

    private Transcript transcript() {
        return await(sandbox.front().transcript(protocol));
    }

    private void awaitFired() {
        await().until(() -> transcript().fired().size(), equalTo(1));
    }

    private List<Handling> handlingsOfFill() {
        return transcript().entries().stream()
                .flatMap(entry -> entry instanceof TranscriptEntry.Reported sent
                                && sent.report().isFill()
                                && sent.report().clientOrderId().equals(id)
                        ? Stream.of(sent.handling())
                        : Stream.empty())
                .toList();
    }

    private void fillWith(String fault) {
        await(program.buy(id, "99.00"));
        script(fault);
        other(Side.SELL, 99_00);
        awaitFired();
    }

    /** All that was sent before its report has then arrived. */
    private void passAnotherOrder() {
        String another = newId();
        assertThat(await(program.buy(another, "10.00"))).containsPattern(OPEN);
        program.awaitReceived(1, "\"event\"|\\|35=8\\|", another);
    }

    private void reconnect() {
        program.awaitReceived(protocol.contains("-") ? 2 : 1, BROKEN);
        script("");
        program.connect();
    }

    private long openOrders() {
        return count(market -> market.view().openOrders(program.trader.account()));
    }

    private static long count(Function<DrivenMarket, Number> counter) {
        return await(sandbox.market().call(counter)).longValue();
    }

    private static void other(Side side, long ticks) {
        await(sandbox.market().call(market -> {
            market.writer()
                    .place(0, OTHER_ACCOUNT, market.instrument(SYMBOL))
                    .side(side)
                    .timeInForce(TimeInForce.GTC)
                    .price(ticks)
                    .quantity(20);
            market.execute(CommandWriter.PLACE);
            return true;
        }));
    }
}
