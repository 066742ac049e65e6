package dev.bourse.files.layout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FileNameTest {
    @ParameterizedTest(name = "{0} has the symbol {1}")
    @CsvSource({
        "/stocks/SPOT.csv, SPOT",
        "/stocks/600519.csv.gz, 600519",
        "/stocks/7203.T.csv, 7203.T",
        "/stocks/yahoo_daily_BRK-B.csv, BRK-B",
        "/coins/1000PEPEUSDT-trades-2025-03.zip/1000PEPEUSDT-trades-2025-03.csv, 1000PEPEUSDT",
        "/futures/ES 03-25.Last.txt, ES 03-25",
        "/options/SPY_250321_C_500.csv, SPY_250321_C_500",
        "/options/BTC-28MAR25-90000-C_trades.csv, BTC-28MAR25-90000-C",
        "/stocks/AAPL_2025-03-04.csv, AAPL",
        "/aapl/2025/202503.csv, AAPL",
        "/symbol=Acme/date=2025-03-04/0.csv, Acme"
    })
    void theSymbolComesFromTheNameOrTheNearestFolder(String path, String symbol) {
        assertThat(new FileName(path).symbol()).isEqualTo(symbol);
    }
}
