package dev.bourse.exchange.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code replay}, with a journal file as release 0.2.0 wrote them. */
class ReplayToolTest {
    private final StringWriter errors = new StringWriter();

    @TempDir
    private Path folder = Path.of("");

    private final ExchangeCore core = new ExchangeCore(500);
    private final ByteBuffer file = ByteBuffer.allocate(1 << 20).order(ByteOrder.LITTLE_ENDIAN);
    private Path journal = Path.of("");
    private long records;

    @BeforeEach
    void writeJournal() throws IOException {
        journal = folder.resolve("session.journal");
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(7, 3, 5, 500, false));
        begin();
        for (int left = 2_000; left > 0; left -= session.isSettingUp() ? 0 : 1) {
            int length = session.next();
            append(core, session.buffer(), length, session);
        }
        save();
    }

    private void begin() {
        records = 0;
        file.clear().put("BOURSEJ1".getBytes(StandardCharsets.US_ASCII)).putInt(2);
    }

    private void append(ExchangeCore applying, DirectBuffer command, int length, OutputConsumer reader) {
        long time = ++records * 10;
        CRC32C outputs = new CRC32C();
        applying.apply(command, 0, length, time, (buffer, offset, size) -> {
            byte[] compared = new byte[size];
            outputs.update(compared, 0, Messages.copyForComparison(buffer, offset, size, compared));
            reader.onOutput(buffer, offset, size);
        });
        int checked = file.putInt(length).putInt(0).position();
        file.putLong(records).putLong(time).putInt((int) outputs.getValue()).put(copy(command, 0, length));
        CRC32C checksum = new CRC32C();
        checksum.update(file.array(), checked, file.position() - checked);
        file.putInt(checked - Integer.BYTES, (int) checksum.getValue());
    }

    private void save() throws IOException {
        Files.write(journal, Arrays.copyOf(file.array(), file.position()));
    }

    private static byte[] copy(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private List<String> run(String... arguments) {
        StringWriter out = new StringWriter();
        execute(out, arguments);
        return out.toString().lines().toList();
    }

    private int exitCode(String... arguments) {
        return execute(new StringWriter(), arguments);
    }

    private int execute(StringWriter out, String... arguments) {
        return CommandLines.of(new ReplayTool())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(arguments);
    }

    @Test
    @DisplayName("A replay ends in the same state as the session")
    void replayIsDeterministic() {
        assertThat(run(journal.toString()))
                .containsExactly("commands=%d outputs=%d timestamp=%d instruments=3 openOrders=%d stateHash=%016x"
                        .formatted(
                                core.commandNumber(),
                                core.outputNumber(),
                                core.timestamp(),
                                core.view().openOrders(),
                                core.stateHash()));
    }

    @Test
    @DisplayName("A replay stops at a command and prints the book, the accounts and an order's history")
    void printsTheStateAfterACommand() {
        var lines = run(journal.toString(), "--until", "1000", "--book", "S1/USD", "--accounts");
        assertThat(lines.get(0)).startsWith("commands=1000 outputs=");
        assertThat(lines.get(1)).isEqualTo("book S1/USD phase=CONTINUOUS lastPrice=10001");
        assertThat(lines.get(2)).isEqualTo("side,price,orderId,accountId,displayed,remaining,filled,stopPrice");
        assertThat(lines.get(3)).matches("ASK,\\d+,\\d+,\\d,\\d+,\\d+,\\d+,0");
        assertThat(lines).contains("accountId,status,kyc,openOrders,asset,available,held");
        assertThat(lines.get(lines.size() - 1)).startsWith("5,OPEN,VERIFIED,");

        String order = lines.get(3).split(",", -1)[2];
        var history = run(journal.toString(), "--order", order);
        assertThat(history.get(0)).startsWith("OrderAccepted ").contains(" orderId=" + order + " ");
        assertThat(history.get(1)).startsWith("OrderRested ").contains(" orderId=" + order + " ");
    }

    @Test
    @DisplayName("A truncated journal is reported with its last complete command and exit code 1")
    void reportsATruncatedJournal() throws IOException {
        byte[] whole = Files.readAllBytes(journal);
        Files.write(journal, Arrays.copyOf(whole, whole.length - 5));
        assertThat(exitCode(journal.toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("is truncated in command ").contains("The last complete command is ");
        Files.write(journal, Arrays.copyOf(whole, 6));
        assertThat(exitCode(journal.toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("is not a journal");
    }

    @Test
    @DisplayName("A single changed bit in any record is reported with its command and position")
    void reportsADamagedJournal() throws IOException {
        byte[] whole = Files.readAllBytes(journal);
        for (int at = 12; at < whole.length; at += 9_973) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 4;
            Files.write(journal, damaged);
            errors.getBuffer().setLength(0);
            assertThat(exitCode(journal.toString())).isEqualTo(1);
            assertThat(errors.toString()).containsAnyOf("is damaged at command ", "is truncated in command ");
        }
    }

    @Test
    @DisplayName("A replay stops at the first command whose outputs are not the recorded ones")
    void stopsAtOtherOutputs() throws IOException {
        UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        int length = new CommandWriter(command).openAccount(0, 1);
        begin();
        // Each new core opens the account, but the core of a replay rejects the second command.
        append(new ExchangeCore(16), command, length, (output, offset, size) -> {});
        append(new ExchangeCore(16), command, length, (output, offset, size) -> {});
        save();

        assertThat(exitCode(journal.toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("output 2 of command 2 differs from the recorded one");
    }

    @Test
    @DisplayName("Unknown instruments, orders and files are reported")
    void rejectsInvalidArguments() {
        assertThat(exitCode(journal.toString(), "--book", "NONE")).isEqualTo(1);
        assertThat(errors.toString()).contains("no instrument NONE").contains("S1/USD");
        assertThat(exitCode(journal.toString(), "--order", "12345")).isEqualTo(1);
        assertThat(errors.toString()).contains("no order 12345");
        assertThat(exitCode(journal.toString(), "--until", "0")).isEqualTo(2);
        assertThat(exitCode(folder.resolve("none").toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("No such file");
    }
}
