package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.process.DocumentExamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that pandas writes give the same ticks as the CSV that it writes of the same table. */
final class FeatherFilesIT {
    @TempDir
    static Path folder;

    /** The trades are enough for several blocks of LZ4. */
    @BeforeAll
    static void write() throws IOException, InterruptedException {
        DocumentExamples.runWithPandas("""
            import decimal, numpy, pandas, pyarrow, pyarrow.feather
            random, n = numpy.random.default_rng(1), 35_000
            trades = pandas.DataFrame({
                "time": pandas.date_range("2025-03-04", periods=n, freq="37ms", tz="UTC"),
                "symbol": random.choice(["A", "A_SYMBOL_OF_MANY_LETTERS"], n),
                "price": random.normal(100, size=n).round(2),
                "size": random.integers(1, 250, n).astype("uint8"),
                "is_buyer_maker": random.choice([True, False, None], n)})
            trades.to_csv("trades.csv", index=False)
            trades.to_feather("lz4.feather")
            trades.to_feather("zstd.feather", compression="zstd")
            few = trades.head(100)
            few.to_csv("few.csv", index=False)
            few.to_feather("batches.feather", compression="uncompressed", chunksize=7)
            odd = few.assign(symbol=few.symbol.astype("category"), time=few.time.dt.tz_convert("Asia/Tokyo"),
                             price=few.price.astype("float32"))
            for name, value in ("lists", [1, 2]), ("nothing", None), ("structs", {"a": "x", "b": [1.5]}):
                odd.insert(1, name, [value] * len(odd))
            odd.set_index("time").to_feather("categories.feather")
            odd.head(3).to_feather("small.feather")
            views = pyarrow.table({
                "date": few.time.dt.date, "time": few.time.dt.time, "size": few["size"],
                "symbol": pyarrow.array(list(few.symbol), pyarrow.string_view()),
                "price": [decimal.Decimal(str(price)) for price in few.price], "is_buyer_maker": few.is_buyer_maker})
            pyarrow.feather.write_feather(views, "views.arrow")
            narrow = views.set_column(4, "price", views["price"].cast(pyarrow.decimal64(9, 2)))
            pyarrow.feather.write_feather(narrow, "narrow.arrow")
            symbols = list(few.symbol.unique())
            parts = [views.slice(start, length).set_column(3, "symbol", pyarrow.DictionaryArray.from_arrays(
                         [symbols.index(symbol) for symbol in few.symbol[start:start + length]], known))
                     for start, length, known in [(0, 1, symbols[:1]), (1, 99, symbols)]]
            options = pyarrow.ipc.IpcWriteOptions(emit_dictionary_deltas=True)
            with pyarrow.ipc.new_file("deltas.arrow", parts[0].schema, options=options) as deltas:
                for part in parts:
                    deltas.write_table(part)
            pyarrow.feather.write_feather(pyarrow.table({"price": numpy.zeros(3_000_000)}), "zeros.feather",
                                          compression="zstd", chunksize=10**7)
            tickers = pandas.DataFrame([[11, 51, 10, 50], [None, 52, None, 51]],
                pandas.DatetimeIndex(["2025-03-13", "2025-03-14"], name="Date"),
                pandas.MultiIndex.from_product([["Close", "Open"], ["A", "B"]], names=["Price", "Ticker"]))
            tickers.to_csv("tickers.csv")
            tickers.to_parquet("tickers.parquet")
            tickers.swaplevel(axis=1).reset_index().to_feather("tickers.feather")
            """, folder);
    }

    @ParameterizedTest
    @CsvSource({
        "lz4.feather, trades.csv",
        "zstd.feather, trades.csv",
        "batches.feather, few.csv",
        "categories.feather, few.csv",
        "views.arrow, few.csv",
        "deltas.arrow, few.csv",
        "tickers.feather, tickers.csv",
        "tickers.parquet, tickers.csv"
    })
    void aFileHasTheTicksOfItsCsv(String file, String csv) throws IOException {
        Reading reading = Reading.of("", folder.resolve(file));

        assertThat(reading.rejects).isEmpty();
        assertThat(reading.ticks).isNotEmpty().isEqualTo(Reading.of("", folder.resolve(csv)).ticks);
    }

    @Test
    void columnsOfOtherTypesAreNamed() throws IOException {
        assertThat(Reading.of("", folder.resolve("small.feather")).notes)
                .contains("Feather, skipping columns of unsupported types: structs, nothing, lists");
    }

    @Test
    void decimalsThatTheLibraryCannotReadAreNamed() {
        assertThatThrownBy(() -> Reading.of("", folder.resolve("narrow.arrow")))
                .hasMessageContaining("the decimals of the column price must have 128 or 256 bits");
    }

    @Test
    void aFileThatUnpacksTooFarIsRefused() {
        assertThatThrownBy(() -> Reading.of("", folder.resolve("zeros.feather")))
                .hasMessageContaining("raise --max-ratio");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 100, 2_000})
    void aFileThatIsCutOffIsRefused(int bytes) throws IOException {
        byte[] start = Arrays.copyOf(Files.readAllBytes(folder.resolve("lz4.feather")), bytes);

        assertThatThrownBy(() -> Reading.of("", Files.write(folder.resolve("cut.feather"), start)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cut.feather: the file is truncated");
    }

    @Test
    void noDamagedByteCausesAnotherFailureThanARefusal() throws IOException {
        byte[] whole = Files.readAllBytes(folder.resolve("small.feather"));
        for (int at = ArrowRows.MAGIC.length(); at < whole.length; at += 3) {
            byte[] damaged = whole.clone();
            damaged[at] ^= (byte) 0xf1;
            try {
                SourceFile.forEach(
                        Files.write(folder.resolve("damaged.feather"), damaged),
                        1,
                        ReadListener.NONE,
                        file -> new ArrowRows(file).scan(row -> true, (number, text, detail) -> {}));
            } catch (IOException refused) {
                assertThat(refused.getMessage()).isNotBlank().doesNotEndWith("null");
            }
        }
    }
}
