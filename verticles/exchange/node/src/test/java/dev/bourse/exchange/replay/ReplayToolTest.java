package dev.bourse.exchange.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.journal.JournalWriter;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ReplayToolTest {
    private final StringWriter errors = new StringWriter();

    @TempDir
    private Path folder = Path.of("");

    private Path journal = Path.of("");

    @BeforeEach
    void writeJournal() {
        journal = folder.resolve("session.journal");
        assertThat(run("journal", journal.toString(), "--seed", "7", "--commands", "2000", "--accounts", "5"))
                .hasSize(1);
    }

    private List<String> run(String... arguments) {
        StringWriter out = new StringWriter();
        tool(arguments[0])
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(Arrays.copyOfRange(arguments, 1, arguments.length));
        return out.toString().lines().toList();
    }

    private static CommandLine tool(String name) {
        return CommandLines.of(name.equals("journal") ? new JournalTool() : new ReplayTool());
    }

    private int exitCode(String... arguments) {
        return tool(arguments[0])
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(errors))
                .execute(Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    @Test
    @DisplayName("A replay ends in the same state as the session, and the same seed writes the same bytes")
    void replayIsDeterministic() throws IOException {
        Path again = folder.resolve("again.journal");
        var written = run("journal", again.toString(), "--seed", "7", "--commands", "2000", "--accounts", "5");
        assertThat(Files.readAllBytes(again)).isEqualTo(Files.readAllBytes(journal));
        assertThat(run("replay", journal.toString())).isEqualTo(written);
    }

    @Test
    @DisplayName("A replay stops at a command and prints the book, the accounts and an order's history")
    void printsTheStateAfterACommand() {
        var lines = run("replay", journal.toString(), "--until", "1000", "--book", "S1/USD", "--accounts");
        assertThat(lines.get(0)).startsWith("commands=1000 outputs=");
        assertThat(lines.get(1)).isEqualTo("book S1/USD phase=CONTINUOUS lastPrice=10001");
        assertThat(lines.get(2)).isEqualTo("side,price,orderId,accountId,displayed,remaining,filled,stopPrice");
        assertThat(lines.get(3)).matches("ASK,\\d+,\\d+,\\d,\\d+,\\d+,\\d+,0");
        assertThat(lines).contains("accountId,status,kyc,openOrders,asset,available,held");
        assertThat(lines.get(lines.size() - 1)).startsWith("5,OPEN,VERIFIED,");

        String order = lines.get(3).split(",", -1)[2];
        var history = run("replay", journal.toString(), "--order", order);
        assertThat(history.get(0)).startsWith("OrderAccepted ").contains(" orderId=" + order + " ");
        assertThat(history.get(1)).startsWith("OrderRested ").contains(" orderId=" + order + " ");
    }

    @Test
    @DisplayName("A truncated journal is reported with its last complete command and exit code 1")
    void reportsATruncatedJournal() throws IOException {
        byte[] whole = Files.readAllBytes(journal);
        Files.write(journal, Arrays.copyOf(whole, whole.length - 5));
        assertThat(exitCode("replay", journal.toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("is truncated in command ").contains("The last complete command is ");
        Files.write(journal, Arrays.copyOf(whole, 6));
        assertThat(exitCode("replay", journal.toString())).isEqualTo(1);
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
            assertThat(exitCode("replay", journal.toString())).isEqualTo(1);
            assertThat(errors.toString()).containsAnyOf("is damaged at command ", "is truncated in command ");
        }
    }

    @Test
    @DisplayName("A replay stops at the first command whose outputs are not the recorded ones")
    void stopsAtOtherOutputs() throws IOException {
        UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        int length = new CommandWriter(command).openAccount(0, 1);
        try (JournalWriter writer = new JournalWriter(journal)) {
            // Each new core opens the account, but the core of a replay rejects the second command.
            writer.append(new ExchangeCore(16), command, 0, length, 1, (output, offset, size) -> {});
            writer.append(new ExchangeCore(16), command, 0, length, 1, (output, offset, size) -> {});
        }

        assertThat(exitCode("replay", journal.toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("output 2 of command 2 differs from the recorded one");
    }

    @Test
    @DisplayName("Unknown instruments, orders and files are reported")
    void rejectsInvalidArguments() {
        assertThat(exitCode("replay", journal.toString(), "--book", "NONE")).isEqualTo(1);
        assertThat(errors.toString()).contains("no instrument NONE").contains("S1/USD");
        assertThat(exitCode("replay", journal.toString(), "--order", "12345")).isEqualTo(1);
        assertThat(errors.toString()).contains("no order 12345");
        assertThat(exitCode("replay", journal.toString(), "--until", "0")).isEqualTo(2);
        assertThat(exitCode("replay", folder.resolve("none").toString())).isEqualTo(1);
        assertThat(errors.toString()).contains("No such file");
    }
}
