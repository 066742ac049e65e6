package dev.bourse.alpaca;

import dev.bourse.dialect.Dialect.Brokerage;
import java.math.BigDecimal;

/** What a sandbox offers in place of Alpaca's paper trading. The prices are invented round figures. */
final class PaperTrading {

    /** Symbol, name, sector, price and volatility of the stocks and funds that examples and bots name most often. */
    private static final String STOCKS = """
            AAPL,Apple,Technology,230,5
            MSFT,Microsoft,Technology,420,5
            NVDA,NVIDIA,Technology,135,8
            AMD,Advanced Micro Devices,Technology,125,8
            INTC,Intel,Technology,22,7
            AVGO,Broadcom,Technology,220,7
            ORCL,Oracle,Technology,165,6
            PLTR,Palantir,Technology,75,9
            GOOGL,Alphabet Class A,Media,190,5
            GOOG,Alphabet Class C,Media,192,5
            META,Meta Platforms,Media,600,6
            NFLX,Netflix,Media,90,6
            DIS,Walt Disney,Media,110,5
            AMZN,Amazon.com,Consumer,220,6
            TSLA,Tesla,Consumer,350,9
            F,Ford Motor,Consumer,10,6
            WMT,Walmart,Consumer,90,4
            KO,Coca-Cola,Consumer,62,3
            JPM,JPMorgan Chase,Finance,240,5
            BAC,Bank of America,Finance,45,5
            V,Visa,Finance,315,4
            BRK.B,Berkshire Hathaway Class B,Finance,450,4
            JNJ,Johnson & Johnson,Health,145,3
            PFE,Pfizer,Health,26,5
            XOM,Exxon Mobil,Energy,110,5
            SPY,SPDR S&P 500 ETF,Funds,590,3
            VOO,Vanguard S&P 500 ETF,Funds,540,3
            QQQ,Invesco QQQ,Funds,515,4
            IWM,iShares Russell 2000 ETF,Funds,225,4
            DIA,SPDR Dow Jones Industrial Average ETF,Funds,425,3
            TLT,iShares 20+ Year Treasury Bond ETF,Bonds,88,3
            GLD,SPDR Gold Shares,Gold,245,3
            """;

    static final Brokerage BROKERAGE = new Brokerage(
            BigDecimal.valueOf(100_000),
            STOCKS.lines()
                    .map(line -> line.split(",", -1))
                    .map(cells -> new Brokerage.Stock(
                            cells[0], cells[1], cells[2], new BigDecimal(cells[3]), Integer.parseInt(cells[4])))
                    .toList());

    private PaperTrading() {}
}
