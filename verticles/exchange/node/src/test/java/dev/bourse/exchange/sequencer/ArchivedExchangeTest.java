package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.archive.ArchivedExchange;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.replay.ReplayTool;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exchange can be restored as it was at any moment of its archive. */
class ArchivedExchangeTest {
    private static final Duration ALL = Duration.ofDays(1);

    @TempDir
    static Path directory;

    private static Path archive;
    /** The outputs that a reader of the running exchange received. */
    private static List<String> live;

    @BeforeAll
    static void trade() throws Exception {
        archive = directory.resolve("archive");
        NodeOptions options = NodeUnderTest.archiving(archive.toString(), directory, FreePorts.firstOf(10));
        TestMarket market = new TestMarket();
        try (SequencerNode node = SequencerNode.start(options, why -> {});
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            client.sendAll(market.opening());
            for (int i = 0; i < 4; i++) {
                client.sendAll(market.orders(Boolean.getBoolean("bourse.all") ? 4_000 : 500));
                client.awaitAnswers();
                long taken = node.counts().snapshots();
                node.requestSnapshot();
                client.await("a snapshot", () -> node.counts().snapshots() > taken);
            }
            live = client.outputs(options.outputSources("127.0.0.1"), 1, client.lastOutput());
            client.await("the archive of the last snapshot", () -> endsAfter(time(live.getLast())));
        }
    }

    @Test
    @DisplayName("Readers of a restored exchange receive the outputs of the running one up to the moment")
    void hasTheOutputsOfTheMoment() throws IOException {
        for (int part = 1; part <= 8; part++) {
            Instant moment = time(live.get(live.size() * part / 8 - 1));
            List<String> expected = live.stream()
                    .filter(output -> !time(output).isAfter(moment))
                    .toList();

            ArchivedExchange restored = ArchivedExchange.at(archive, moment, ALL);

            assertThat(restored.outputNumber()).isEqualTo(expected.size());
            assertThat(restored.time()).isEqualTo(moment);
            assertThat(read(restored.open(1))).isEqualTo(expected);
        }
    }

    @Test
    @DisplayName("The moment can be named by an output, and by the first trade of an order")
    void findsOutputsAndOrders() throws IOException {
        String trade = live.subList(live.size() / 2, live.size()).stream()
                .filter(output -> output.startsWith("Executed "))
                .findFirst()
                .orElseThrow();
        long order = number(trade, "orderId");
        long command = live.stream()
                .filter(output -> output.startsWith("Executed ") && number(output, "orderId") == order)
                .mapToLong(output -> number(output, "commandNumber"))
                .min()
                .orElseThrow();

        assertThat(ArchivedExchange.atOutput(archive, number(trade, "outputNumber"), ALL)
                        .commandNumber())
                .isEqualTo(number(trade, "commandNumber"));
        ArchivedExchange before = ArchivedExchange.beforeTradeOf(archive, order, ALL);
        assertThat(before.commandNumber()).isEqualTo(command - 1);
        assertThat(read(before.open(1)))
                .isEqualTo(live.stream()
                        .filter(output -> number(output, "commandNumber") < command)
                        .toList());
        assertThatThrownBy(() -> ArchivedExchange.atOutput(archive, live.size() + 1_000, ALL))
                .hasMessageEndingWith(" has no output " + (live.size() + 1_000));
        assertThatThrownBy(() -> ArchivedExchange.beforeTradeOf(archive, Long.MAX_VALUE, ALL))
                .hasMessageStartingWith("order " + Long.MAX_VALUE + " has no trade in ");
    }

    @Test
    @DisplayName("A replay stops after any command, and prints the outputs and the state up to there")
    void replaysUpToACommand() {
        for (int part = 1; part <= 5; part++) {
            long command = number(live.get(live.size() * part / 5 - 1), "commandNumber");
            List<String> expected = live.stream()
                    .filter(output -> number(output, "commandNumber") <= command)
                    .toList();
            StringWriter printed = new StringWriter();

            CommandLines.of(new ReplayTool())
                    .setOut(new PrintWriter(printed))
                    .execute(archive.toString(), "--until=" + command, "--outputs");

            List<String> lines = printed.toString().lines().toList();
            assertThat(lines.subList(0, lines.size() - 1)).isEqualTo(expected);
            assertThat(lines.getLast()).startsWith("commands=" + command + " outputs=" + expected.size() + " ");
        }
    }

    @Test
    @DisplayName("A replay prints the book, the accounts and an order's history, and rejects unknown ones")
    void printsTheStateAfterACommand() {
        String symbol = live.stream()
                .filter(output -> output.startsWith("InstrumentAdded "))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".* symbol=(\\S+).*", "$1");
        List<String> lines = replay(0, "--until=400", "--book=" + symbol, "--accounts")
                .lines()
                .toList();

        assertThat(lines.get(0)).startsWith("commands=400 outputs=");
        assertThat(lines.get(1)).startsWith("book " + symbol + " phase=CONTINUOUS lastPrice=");
        assertThat(lines.get(2)).isEqualTo("side,price,orderId,accountId,displayed,remaining,filled,stopPrice");
        assertThat(lines.get(3)).matches("(ASK|BID)(,\\d+){6},0");
        assertThat(lines).contains("accountId,status,kyc,openOrders,asset,available,held");
        String order = lines.get(3).split(",", -1)[2];
        assertThat(replay(0, "--order=" + order).lines().findFirst().orElseThrow())
                .startsWith("OrderAccepted ")
                .contains(" orderId=" + order + " ");
        assertThat(replay(1, "--book=NONE")).contains("no instrument NONE", symbol);
        assertThat(replay(1, "--order=12345")).contains("no order 12345");
        assertThat(replay(2, "--until=0")).contains("--until must be 1 or more");
    }

    private static String replay(int code, String... options) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String[] arguments =
                Stream.concat(Stream.of(archive.toString()), Stream.of(options)).toArray(String[]::new);
        assertThat(CommandLines.of(new ReplayTool()).setOut(out).setErr(out).execute(arguments))
                .as(text::toString)
                .isEqualTo(code);
        return text.toString();
    }

    @Test
    @DisplayName("Without a history, readers start from the state of the last snapshot before the moment")
    void startsFromASnapshot() throws IOException {
        ArchivedExchange restored = ArchivedExchange.at(archive, time(live.getLast()), Duration.ZERO);

        long begin = restored.exchangeState().number();

        assertThat(begin).isBetween(live.size() / 2L, live.size() - 1L);
        assertThat(read(restored.open(begin + 1))).isEqualTo(live.subList((int) begin, live.size()));
        assertThatThrownBy(() -> read(restored.open(begin))).isInstanceOf(OutputsPurgedException.class);
    }

    @Test
    @DisplayName("A time outside the archive is rejected with the archive's first or last time")
    void rejectsOtherTimes() {
        Instant first = time(live.getFirst());
        assertThatThrownBy(() -> ArchivedExchange.at(archive, first.minusSeconds(60), ALL))
                .hasMessageContaining(" begins at ")
                .hasMessageContaining(
                        first.truncatedTo(ChronoUnit.SECONDS).toString().substring(0, 16));
        assertThatThrownBy(() -> ArchivedExchange.at(archive, first.plusSeconds(3_600), ALL))
                .hasMessageContaining(" ends at ");
    }

    private static boolean endsAfter(Instant time) {
        try {
            return ArchivedExchange.at(archive, time, Duration.ZERO).outputNumber() > 0;
        } catch (IOException incomplete) {
            return false;
        }
    }

    private static Instant time(String output) {
        return Instant.EPOCH.plus(number(output, "timestamp"), ChronoUnit.MICROS);
    }

    private static long number(String output, String field) {
        int from = output.indexOf(" " + field + "=") + field.length() + 2;
        int to = output.indexOf(' ', from);
        return Long.parseLong(output, from, to < 0 ? output.length() : to, 10);
    }

    private static List<String> read(FollowedOutputs outputs) {
        List<String> read = new ArrayList<>();
        MessageText text = new MessageText();
        try (outputs) {
            while (outputs.poll((number, buffer, offset, length) -> read.add(text.text(buffer, offset))) > 0) {
                // Reads until the end.
            }
        }
        return read;
    }
}
