package dev.bourse.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each price rises by 1 a day from 100 on 1 January, so the engine range is long from the open of 22 January. */
class AccountOptionsTest {
    private static final String HEADER = "date,symbol,open,high,low,close,volume";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        A          | --quantity 10                                              | Net profit 180.00
        A          | --quantity 10 --from 2025-02-01 --to 2025-02-05            | Net profit 40.00
        A          | --quantity 10 --from 2025-02-01 --to 2025-02-05            | Days 5
        A          | --from 2026-01-01                                          | no prices between --from and --to
        A          | --from 2025-02-01 --to 2025-01-01                          | --to must be a time after --from
        A          | --from yesterday                                           | --from must be a date or time
        A          | --quantity 10000 --cash 1210                               | Net profit 180.00
        A          | --quantity 10000 --cash 1210                               | insufficient equity: 1
        A          | --cash 1210 --leverage 2                                   | Net profit 360.00
        A          | --leverage 0                                               | --leverage must be
        A B        | --quantity 10 --benchmark B                                | Net profit 180.00
        A B        | --benchmark B                                              | Benchmark return 39.00 %
        A          | --benchmark B                                              | --benchmark must be one of
        NQH25      | --quantity 1                                               | Net profit 360.00
        NQH25      | --quantity 1 --multiplier 3                                | Net profit 54.00
        FDAXH5     | --quantity 1                                               | FDAXH5 looks like a derivative
        FDAX.c.0   | --quantity 1                                               | FDAX.c.0 looks like a derivative
        BRKM5      | --quantity 1 --multiplier 1                                | Net profit 18.00
        X-PERP     | --quantity 1 --multiplier 1                                | are not modelled: X-PERP
        A250131C00100000 A | --quantity 1                                       | A250131C00100000 on 2025-01-31 at 30
        A250131P00100000 A | --quantity 1                                       | Net profit -12,082.00
        A250131P00100000   | --quantity 1                                       | Net profit 900.00
        C          | --quantity 150 --instruments @                             | Net profit 900.00
        A 7203.T   | --quantity 1                                               | several currencies
        A 7203.T   | --quantity 1 --currency USD                                | Add --rate JPY=RATE
        A 7203.T   | --quantity 1 --rate JPY=1/100                              | Net profit 18.18
        SAP.DE FX  | --quantity 1 --currency USD --rate EUR=FX                  | Net profit 2,502.00
        A          | --rate EUR=2                                               | --rate must be an instrument currency
        A B        | --quantity 1 --instruments @ --currency USD --rate EUR=2   | Net profit 918.00
        """)
    void anOptionIsObeyedOrRefused(String symbols, String options, String printed) throws IOException {
        Path file = Files.writeString(
                folder.resolve("terms.csv"), "symbol,multiplier,currency,lot,expiry\nB,25,EUR,,\nC,,,100,2025-01-31\n");

        assertThat(run(rising(symbols.split(" ")), options.replace("@", file.toString())))
                .contains(printed);
    }

    @Test
    void doubtfulDataIsNamedOnTheConsoleAndInTheReport() throws IOException {
        List<String> rows = rising("A");
        rows.addAll(List.of(
                "2025-02-10,A,0,0,0,0,0",
                "2025-02-11,A,0,140,0,140,5",
                "2025-02-12,A,140,141,139,150,5",
                "2025-02-13,A,70,70,70,70,0",
                "2025-02-13,A,70,70,70,70,0",
                "2025-04-01,A,70,70,70,70,5"));
        String[] named = {
            "Rows skipped because their prices are zero or empty: 2.",
            "Duplicate rows, counted once: 1.",
            "such as a close above the high: 1.",
            "1 (A on 2025-02-13 from 139 to 70).",
            "Gaps of more than 14 days: 1 (A from 2025-02-13 to 2025-04-01).",
            "volume of 0, which produce no fills: 1 (A first on 2025-02-13)."
        };

        assertThat(run(rows, "--quantity 1")).contains(named);
        assertThat(folder.resolve("out/report.html"))
                .content()
                .contains(named)
                .contains("line compared", "rows months", "rows trades");
        assertThat(folder.resolve("out/months.csv")).content().contains("2025-01,9.00,0.000090,0.300000");
    }

    @Test
    void dividendsThatAreAlreadyInThePricesAreNotPaidAgain() throws IOException {
        List<String> rows = new ArrayList<>();
        rising("A").forEach(row -> rows.add(row + (row.startsWith("2025-02-03") ? ",2,0" : ",0,0")));

        rows.set(0, HEADER + ",Dividends,Stock Splits");
        assertThat(run(rows, "--quantity 10")).contains("Net profit 180.00");
        rows.set(0, HEADER + ",divCash,splitFactor");
        assertThat(run(rows, "--quantity 10")).contains("Net profit 200.00", "Dividends 20.00");
    }

    @Test
    void columnsThatWouldChangeTheResultAndPricesBelowZeroAreNamed() throws IOException {
        List<String> rows = rising("A");
        rows.add("2025-02-10,A,-1,-1,-1,-1,5");
        rows.replaceAll(row -> row + (row.equals(HEADER) ? ",Adj Close,multiplier" : ",90,50"));

        assertThat(run(rows, "--quantity 1"))
                .contains(
                        "warning The column Adj Close is not used",
                        "warning The column multiplier is not used",
                        "of the lowest price: 1 (A down to -1)");
    }

    @Test
    void theStrikeOfAnOptionWithAPlainSymbolIsNamed() throws IOException {
        List<String> rows = rising("A");
        rows.replaceAll(row -> row + (row.equals(HEADER) ? ",strike" : ",200"));

        assertThat(run(rows, "--quantity 1")).contains("warning The column strike is not used");
    }

    @Test
    void aBarIsKeptIfItsCloseIsOutsideOnlyByTheNoiseOfFloats() throws IOException {
        List<String> rows = rising("A");
        rows.add("2025-02-10,A,139.99999999999997,141,140,141.00000000000003,100000");

        assertThat(run(rows, "--quantity 1")).contains("Net profit 20.00").doesNotContain("impossible prices");
    }

    @Test
    void faultyQuotesAreNamed() throws IOException {
        List<String> rows = List.of(
                "time,bid,ask,bid_size,ask_size",
                "2025-03-03 10:00:00,99,101,5,5",
                "2025-03-03 10:00:01,99,98,5,5",
                "2025-03-03 10:00:02,99,0,5,5");

        assertThat(run(rows, "--symbol A"))
                .contains("a price of 0, which produce no fills: 1", "(bid above ask), which produce no fills: 1");
    }

    @ParameterizedTest
    @CsvSource({
        "ESH5, 50, USD",
        "MESZ2025, 5, USD",
        "CL=F, 1000, USD",
        "6E.c.0, 125000, USD",
        "ZN=F, 1000, USD",
        "ES 03-25, 50, USD",
        "AAPL250321C00200000, 100, USD",
        "ESM4 P5230, 50, USD",
        "ES,,",
        "BRK.B,,",
        "VOD.L,, GBX",
        "BTCUSDT,, USD",
        "ETH-EUR,, EUR",
        "USDJPY=X,, JPY"
    })
    void aSymbolCanShowItsMultiplierAndCurrency(String symbol, BigDecimal multiplier, String currency) {
        assertThat(KnownSymbols.multiplier(symbol).orElse(null)).isEqualTo(multiplier);
        assertThat(KnownSymbols.currency(symbol).orElse(null)).isEqualTo(currency);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | 6MH5,ZOH25.CBT,fdaxh5,FDAX 03-25,/ZO,@FDAX,CLc1,ESH5-ESM5,ES1 Index,CLH5 Comdty,NIFTY25MARFUT
        true  | BTCUSDT.P,BTC/USDT:USDT,btc-perp
        false | ES,BRK.B,BAC-PL,PETR4,BRKM5.SA,ABEV3.SA,7203.T,600000,005930.KS,BTC/USDT,NYSE:IBM,SPX Index,ABC1,3M
        """)
    void aDerivativeIsKnownByItsFormWhateverItsRoot(boolean derivative, String symbols) {
        assertThat(symbols.split(",")).allMatch(symbol -> KnownSymbols.looksLikeDerivative(symbol) == derivative);
    }

    private static List<String> rising(String... symbols) {
        List<String> rows = new ArrayList<>(List.of(HEADER));
        for (int day = 0; day < 40; day++) {
            for (String symbol : symbols) {
                rows.add(LocalDate.of(2025, 1, 1).plusDays(day) + "," + symbol + ("," + (100 + day)).repeat(4)
                        + ",100000");
            }
        }
        return rows;
    }

    private String run(List<String> rows, String options) throws IOException {
        Path file = Files.write(folder.resolve("prices.csv"), rows);
        StringWriter text = new StringWriter();
        CommandLines.of(new BacktestCommand())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute((file + " --engine range --fee-bps 0 --format csv --out " + folder.resolve("out") + " "
                                + options)
                        .split(" "));
        return text.toString().replaceAll(" +", " ");
    }
}
