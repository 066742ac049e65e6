package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Tables in other languages and encodings, with columns for each ticker, and in xz. */
final class ForeignTablesTest {
    private static final List<String> BAR = bar("2025-03-14", "600000", "10.1 10 10.5 10.3", 700);

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        UTF-8 | 日期,开盘,收盘,最高,最低,成交量,成交额 | 2025-03-14,10.1,10.3,10.5,10,700,7210
        GBK | 日期,股票代码,收盘价,最高价,最低价,开盘价,成交量(股) | 2025-03-14,x600000,10.3,10.5,10,10.1,700
        Big5 | 日期,成交股數,成交金額,開盤價,最高價,最低價,收盤價 | 2025/03/14,700,7210,10.1,10.5,10,10.3
        Shift_JIS | 日付,始値,高値,安値,終値,出来高 | 2025年3月14日,10.1,10.5,10,10.3,700
        EUC-KR | 날짜,종가,시가,고가,저가,거래량 | 2025년 03월 14일,10.3,10.1,10.5,10,700
        UTF-16 | 일자,시가,고가,저가,현재가,거래량 | 2025- 03- 14,10.1,10.5,10,10.3,0.7K
        windows-1252 | Datum;Eröffnung;Hoch;Tief;Schlusskurs;Stücke;Volumen | 14.03.2025;10,1 €;10,5;10;10,3;700;7210
        x-UTF-16LE-BOM | Datum;Zuletzt;Eröffn.;Hoch;Tief;Vol.;+/- % | 14.03.2025;10,3;10,1;10,5;10;700;1%
        windows-1252 | Date;Ouverture;Plus Haut;Plus Bas;Clôture;Volume | 14/03/2025;10,1;10,5;10;10,3;700
        UTF-8 | Fecha;Último;Apertura;Máximo;Mínimo;Volumen | 14.03.2025;10,3;10,1;10,5;10;700
        windows-1252 | DATA;ABERTURA;MÁXIMA;MINIMA;FECHAMENTO;QUANTIDADE | 14/03/2025;10,1;10,5;10;10,3;700
        UTF-8 | Data;Apertura;Massimo;Minimo;Chiusura;Volumi | 14/03/2025;10,1;10,5;10;10,3;700
        windows-1251 | Дата;Цена;Откр.;Макс.;Мин.;Объем | 14.03.2025;10,3;10,1;10,5;10;700
        """)
    void columnsAreFoundInOtherLanguagesAndTheirEncodings(String encoding, String header, String row)
            throws IOException {
        String text = header + "\r\n" + row.replace('x', '\'') + "\r\n";

        Reading reading =
                Reading.of("", Files.write(folder.resolve("600000.csv"), text.getBytes(Charset.forName(encoding))));

        assertThat(reading.rejects).isEmpty();
        assertThat(reading.ticks).isEqualTo(BAR);
    }

    @Test
    void anEnglishNameWinsOverATranslationAndDataNeedNotBeADate() throws IOException {
        assertThat(read("\ufeffdata,Kurs,time,price\nx,1,1741100405,83.25\n").ticks)
                .containsExactly("2025-03-04T15:00:05Z ACME 83.25 0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Price,Close,Close,Open,Open,Volume,Volume\nTicker,7203.T,^N225,7203.T,^N225,7203.T,^N225\nDate,,,,,,",
                "Ticker,7203.T,^N225,7203.T,^N225,7203.T,^N225\nPrice,Close,Close,Open,Open,Volume,Volume\nDate,,,,,,",
                ",Close,Close,Open,Open,Volume,Volume\n,7203.T,^N225,7203.T,^N225,7203.T,^N225\nDate,,,,,,",
                "Date,Close,Close,Open,Open,Volume,Volume\n,7203.T,^N225,7203.T,^N225,7203.T,^N225",
                "Date,Close_7203.T,Close_^N225,Open_7203.T,Open_^N225,Volume_7203.T,Volume_^N225",
                "Date,7203.T.Close,N225.Close,7203.T.Open,N225.Open,7203.T.Volume,N225.Volume"
            })
    void eachTickerHasItsOwnColumnsAndAHolidayOfOneIsNoFault(String header) throws IOException {
        Reading reading = read(header + "\n2025-03-13,11,51,10,50,100,500\n2025-03-14,,52,NaN,51.5,0,600\n");

        assertThat(reading.rejects).isEmpty();
        assertThat(reading.ticks)
                .containsExactly(
                        "2025-03-13T23:59:59.999Z 7203.T 10 0",
                        "2025-03-13T23:59:59.999Z 7203.T 11 100",
                        "2025-03-13T23:59:59.999Z N225 50 0",
                        "2025-03-13T23:59:59.999Z N225 51 500",
                        "2025-03-14T23:59:59.999Z N225 51.5 0",
                        "2025-03-14T23:59:59.999Z N225 52 600");
    }

    @Test
    void aLineThatLacksValuesIsRejectedForAllTickersAndAMissingCloseForOne() throws IOException {
        Reading reading = read("""
            Price,Close,Close,Open,Open
            Ticker,A,B,A,B
            Date,,,,
            2025-03-13,11,51
            2025-03-14,,52,10,51
            """);

        assertThat(reading.ticks).hasSize(2).allMatch(tick -> tick.contains(" B "));
        assertThat(reading.rejects)
                .containsExactly(
                        "4 malformed: the row does not have one value for each column",
                        "5 price: close: '' is not a number");
    }

    @Test
    void aSingleTickerNamesTheSymbolUnlessTheUserDoes() throws IOException {
        assertThat(read("Price,Close\nTicker,ACME\nDate,\n2025-03-14,11\n").ticks)
                .containsExactly("2025-03-14T23:59:59.999Z ACME 11 0");
        assertThat(Reading.of("--symbol OWN", folder).ticks).containsExactly("2025-03-14T23:59:59.999Z OWN 11 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2025-03-14", "\"2025-03-14\""})
    void xzIsUnpackedForPlainAndForQuotedLines(String date) throws IOException {
        Path file = xz("date,open,high,low,close,volume\n" + date + ",10.1,10.5,10,10.3,700\n");

        assertThat(Reading.of("", folder).ticks).isEqualTo(BAR);

        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 20));
        assertThatThrownBy(() -> Reading.of("", file)).hasMessageContaining("600000.csv.xz: the file is truncated");
    }

    @Test
    void xzThatUnpacksTooFarIsRefused() throws IOException {
        Path file = xz("\"time\",price\n" + "1741100405,1\n".repeat(1_400_000));

        assertThatThrownBy(() -> Reading.of("", file)).hasMessageContaining("raise --max-ratio");
    }

    private Path xz(String text) throws IOException {
        Path file = folder.resolve("600000.csv.xz");
        try (OutputStream out = new XZOutputStream(Files.newOutputStream(file), new LZMA2Options(0))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private Reading read(String text) throws IOException {
        return Reading.of("", Files.writeString(folder.resolve("ACME.csv"), text));
    }

    private static List<String> bar(String date, String symbol, String prices, int volume) {
        String start = date + "T23:59:59.999Z " + symbol + " ";
        return (start + prices.replace(" ", " 0\n" + start) + " " + volume)
                .lines()
                .toList();
    }
}
