package dev.bourse.exchange.commandfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@DisplayName("The match tool")
class MatchToolTest {
    private static final String HEADER = "seq,command,orderId,uid,side,type,price,size,reserveBidPrice\n";

    @TempDir
    private Path folder = Path.of("");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    @DisplayName("writes trades, the final book and checkpoints")
    void writesTheResultsOfAFile() throws IOException {
        Path file = file(HEADER
                + "0,PLACE,1,10,ASK,GTC,100,5,\n"
                + "1,PLACE,2,11,ASK,GTC,101,5,\n"
                + "2,PLACE,3,12,BID,GTC,90,8,120\n"
                + "3,MOVE,3,12,,,100,,\n"
                + "4,REDUCE,2,11,,,,2,\n"
                + "5,PLACE,4,13,BID,IOC,101,1,\n"
                + "6,CANCEL,1,10,,,,,\n");
        Path trades = folder.resolve("trades.csv");
        Path book = folder.resolve("book.csv");
        Path checkpoints = folder.resolve("checkpoints.csv");

        int exit = run(
                file.toString(),
                "--trades",
                trades.toString(),
                "--book",
                book.toString(),
                "--checkpoints",
                checkpoints.toString());

        assertThat(exit).isZero();
        assertThat(trades).hasContent("""
            seq,takerOrderId,takerUid,makerOrderId,makerUid,price,size,takerCompleted,makerCompleted
            3,3,12,1,10,100,5,0,1
            5,4,13,2,11,101,1,1,0
            """);
        assertThat(book).hasContent("""
            side,price,orderId,uid,size,filled
            ASK,101,2,11,3,1
            BID,100,3,12,8,5
            """);
        assertThat(Files.readAllLines(checkpoints)).element(1).asString().startsWith("7,2,6,1,1,1,1,101,100,");
        assertThat(out.toString()).startsWith("7 commands, 1 rejected, 2 trades of 6, book digest ");
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"price-time, 10 30 5", "pro-rata, 5 13 27", "price-size-time, 45"})
    void matchesTheDocumentedExampleByEachPolicy(String policy, String sizes) throws IOException {
        Path trades = folder.resolve("trades.csv");

        run("../../../docs/examples/one-price.csv", "--policy", policy, "--trades", trades.toString());

        assertThat(Files.readAllLines(trades).stream().skip(1).map(line -> line.split(",")[6]))
                .containsExactly(sizes.split(" "));
    }

    @Test
    void anUnknownPolicyIsRefusedWithTheAllowedOnes() {
        assertThat(run("orders.csv", "--policy", "fifo")).isEqualTo(2);
        assertThat(err.toString()).contains("must be one of price-time, pro-rata, price-size-time, but is 'fifo'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0,PLACE,1,10,ASK,GTC,100,5 | has 8 fields, 9 are required",
                "0,PLACE,1,10,ASK,GTC,100,5,0,0 | has 10 fields, 9 are required",
                "x,PLACE,1,10,ASK,GTC,100,5,0 | seq must be an integer from 0 to",
                "0,FILL,1,10,ASK,GTC,100,5,0 | command must be PLACE, MOVE, REDUCE or CANCEL, but is \"FILL\"",
                "0,PLACE,,10,ASK,GTC,100,5,0 | orderId must be an integer from",
                "0,PLACE,1,ten,ASK,GTC,100,5,0 | uid must be an integer from",
                "0,PLACE,1,10,BUY,GTC,100,5,0 | side must be ASK or BID, but is \"BUY\"",
                "0,PLACE,1,10,ASK,FOK,100,5,0 | type must be GTC, IOC or FOK_BUDGET, but is \"FOK\"",
                "0,PLACE,1,10,ASK,GTC,1.5,5,0 | price must be an integer from",
                "0,PLACE,1,10,ASK,GTC,100,0,0 | size must be an integer from 1 to 1099511627776",
                "0,REDUCE,1,10,,,,-3,0 | size must be an integer from 1 to",
                "0,CANCEL,1,10,ASK,,,, | side must be empty for CANCEL, but is \"ASK\""
            })
    @DisplayName("reports an invalid line with its file, number, field, value and the allowed values")
    void rejectsInvalidLines(String line, String fault) throws IOException {
        Path file = file(HEADER + "0,CANCEL,9,9,,,,,\n" + line + "\n");

        int exit = run(file.toString());

        assertThat(exit).isEqualTo(1);
        assertThat(err.toString().lines()).hasSize(1);
        assertThat(err.toString()).startsWith("bourse: " + file + " line 3: " + fault);
    }

    @Test
    @DisplayName("reports a missing header and a missing file in one line")
    void rejectsInvalidFiles() throws IOException {
        assertThat(run(file("1,2,3\n").toString())).isEqualTo(1);
        assertThat(err.toString()).contains("line 1: header must be seq,command,");
        assertThat(run(folder.resolve("absent.csv").toString())).isEqualTo(1);
        assertThat(err.toString().lines().toList()).element(1).asString().contains("No such file or directory");
    }

    @Test
    @DisplayName("exits with code 2 if no file is given")
    void requiresAFile() {
        assertThat(run()).isEqualTo(2);
        assertThat(err.toString()).contains("FILE");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("commands.csv"), text);
    }

    private int run(String... arguments) {
        CommandLine tool = CommandLines.of(new MatchTool());
        tool.setOut(new PrintWriter(out, true));
        tool.setErr(new PrintWriter(err, true));
        return tool.execute(arguments);
    }
}
