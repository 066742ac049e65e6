package dev.bourse.exchange.commandfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedCommandsTest {
    /**
     * Order 1 loses its place although its price stays, and order 4 keeps it. Two commands are not the owner's. Each
     * side has a budget that misses by one, and one that fits exactly. User 11 trades with itself.
     */
    private static final String SMALL_STREAM = """
            seq,command,orderId,uid,side,type,price,size,reserveBidPrice
            0,PLACE,1,10,ASK,GTC,101,5,
            1,PLACE,2,11,ASK,GTC,101,4,
            2,PLACE,3,12,ASK,GTC,103,6,
            3,PLACE,4,13,BID,GTC,98,7,120
            4,PLACE,5,14,BID,GTC,98,3,120
            5,MOVE,1,10,,,101,,
            6,REDUCE,4,13,,,,2,
            7,CANCEL,2,99,,,,,
            8,PLACE,6,11,BID,IOC,101,6,101
            9,PLACE,7,15,BID,FOK_BUDGET,508,5,508
            10,PLACE,8,15,BID,FOK_BUDGET,509,5,509
            11,PLACE,9,16,ASK,FOK_BUDGET,589,6,
            12,PLACE,10,16,ASK,FOK_BUDGET,588,6,
            13,PLACE,11,17,BID,GTC,97,9,100
            14,MOVE,11,17,,,103,,
            15,PLACE,12,18,ASK,GTC,110,2,
            16,REDUCE,12,18,,,,5,
            17,PLACE,13,18,ASK,GTC,105,8,
            18,MOVE,5,99,,,104,,
            19,PLACE,14,19,BID,IOC,104,1,104
            """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    @DisplayName("Twenty commands of all kinds give the trades and the book that were worked out by hand")
    void givesTheResultsOfASmallStream() throws IOException {
        Path stream = folder.resolve("stream.csv.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(stream))) {
            out.write(SMALL_STREAM.getBytes(StandardCharsets.US_ASCII));
        }

        match(stream);

        assertThat(folder.resolve("trades.csv")).hasContent("""
                seq,takerOrderId,takerUid,makerOrderId,makerUid,price,size,takerCompleted,makerCompleted
                8,6,11,2,11,101,4,0,1
                8,6,11,1,10,101,2,1,0
                10,8,15,1,10,101,3,0,1
                10,8,15,3,12,103,2,1,0
                12,10,16,4,13,98,5,0,1
                12,10,16,5,14,98,1,1,0
                14,11,17,3,12,103,4,0,1
                """);
        assertThat(folder.resolve("book.csv")).hasContent("""
                side,price,orderId,uid,size,filled
                ASK,105,13,18,8,0
                BID,103,11,17,9,4
                BID,98,5,14,3,1
                """);
        assertThat(folder.resolve("checkpoints.csv")).hasContent("""
                commandsDone,trades,tradedVolume,ordersAsk,ordersBid,levelsAsk,levelsBid,bestAsk,bestBid,bookDigest
                20,7,21,1,2,1,2,105,103,7a6c48a00de1c240
                """);
    }

    @Test
    @Tag("long")
    @DisplayName("Three million commands give the same trades, book and checkpoints as two independent engines")
    void givesTheExpectedResults() throws IOException, NoSuchAlgorithmException {
        Path data = data();
        Path stream = data.resolve("stream.csv.gz");
        assumeTrue(Files.exists(stream), () -> "skipped: no file " + stream.toAbsolutePath());
        Path trades = folder.resolve("trades.csv");
        Path book = folder.resolve("book.csv");
        Path checkpoints = folder.resolve("checkpoints.csv");

        match(stream);

        String expected = Files.readString(data.resolve("stream.expected.json"));
        assertThat(sha256WithoutHeader(trades)).isEqualTo(value(expected, "tradesSha256"));
        assertThat(sha256WithoutHeader(book)).isEqualTo(value(expected, "finalBookSha256"));
        assertThat(Files.readAllLines(checkpoints))
                .isEqualTo(Files.readAllLines(data.resolve("stream.checkpoints.csv")));
        assertThat(Files.readString(checkpoints).strip()).endsWith(value(expected, "finalBookFnv1a64"));
    }

    private void match(Path stream) {
        int exit = CommandLines.of(new MatchTool())
                .execute(
                        stream.toString(),
                        "--trades",
                        folder.resolve("trades.csv").toString(),
                        "--book",
                        folder.resolve("book.csv").toString(),
                        "--checkpoints",
                        folder.resolve("checkpoints.csv").toString());
        assertThat(exit).isZero();
    }

    private static Path data() {
        String configured = System.getenv("BOURSE_DATA");
        Path data = configured != null
                ? Path.of(configured)
                : Path.of(System.getProperty("bourse.root", "../../..")).resolve("../shared/data");
        return data.resolve("match");
    }

    private static String sha256WithoutHeader(Path file) throws IOException, NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readAllBytes();
            int header = new String(bytes, 0, 200 < bytes.length ? 200 : bytes.length, StandardCharsets.US_ASCII)
                    .indexOf('\n');
            digest.update(bytes, header + 1, bytes.length - header - 1);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static String value(String json, String name) {
        Matcher found = Pattern.compile('"' + name + "\": \"([0-9a-f]+)\"").matcher(json);
        assertThat(found.find()).as("field %s of the expected results", name).isTrue();
        return found.group(1);
    }
}
