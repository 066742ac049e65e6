package dev.bourse.standalone;

import static dev.bourse.standalone.TradingWeek.ACME;
import static dev.bourse.standalone.TradingWeek.ANN;
import static dev.bourse.standalone.TradingWeek.BEN;
import static dev.bourse.standalone.TradingWeek.CLEO;
import static dev.bourse.standalone.TradingWeek.DORA;
import static dev.bourse.standalone.TradingWeek.FINN;
import static dev.bourse.standalone.TradingWeek.HUGO;
import static dev.bourse.standalone.TradingWeek.IRIS;
import static dev.bourse.standalone.TradingWeek.IRON_USD;
import static dev.bourse.standalone.TradingWeek.STOCK;
import static dev.bourse.standalone.TradingWeek.USD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.adapter.history.record.RecordedMarket;
import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Position;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Valuation;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.live.Replica;
import dev.bourse.reporting.model.ReportingModel;
import dev.bourse.reporting.query.Filter;
import dev.bourse.reporting.query.JournalReport;
import dev.bourse.reporting.query.Reconciliation;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.query.Table;
import dev.bourse.reporting.query.TaxReport;
import dev.bourse.reporting.storage.ReportRetention;
import dev.bourse.reporting.storage.ReportWriter;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a {@link TradingWeek} with a split, a dividend, a halt, a short sale, and cancelled and corrected mistakes, the
 * reports, the positions and a replay agree to the cent. All figures are worked out by hand.
 */
class TradingWeekIT {
    private static final ReadModel.Bounds BOUNDS = new ReadModel.Bounds(100, 100);
    private static final TradingWeek WEEK = new TradingWeek();

    private static Vertx vertx;
    private static EmbeddedPostgres server;
    private static ReportWriter writer;
    private static Reports reports;

    @BeforeAll
    static void writeTheReports(@TempDir Path folder) {
        vertx = Vertx.vertx();
        server = EmbeddedPostgres.at(folder, FreePorts.tcp()).start();
        Settings settings = Settings.of(Map.of("database.url", server.url("reporting"), "calendar", "us-equities"));
        Database database = Database.of(vertx, DatabaseOptions.from(settings, "reporting"));
        writer = new ReportWriter(vertx, database, ReportRetention.of(Duration.ofDays(30)), Clock.SYSTEM);
        writer.start(() -> {});
        await().until(writer::isOpen);
        ReportingModel model = new ReportingModel(writer.stored());
        WEEK.outputs.forEach(output -> model.onOutput(new UnsafeBuffer(output), 0, output.length));
        writer.write(model.takeBatch());
        await().until(writer::output, equalTo(WEEK.core.outputNumber()));
        reports = new Reports(database.pool(), CalendarOptions.from(settings).calendar());
    }

    @AfterAll
    static void stop() {
        writer.stop().await();
        vertx.close().await();
        server.close();
    }

    /**
     * Ann's sale of 28 brings 2,912.00 - 2.92, and takes the lot at 105 in place of the cancelled one. Her half share
     * is 1/21 of the 735.74 that are left, and a third of an old share at the mark price, 102.00. Ben's 965 old shares
     * for 77,200.00 become 1,448.
     */
    @Test
    void theTaxReportsHaveEachGain() {
        assertThat(gains(ANN))
                .containsExactly(
                        "sale 10 1001.00 1038.95 37.95",
                        "sale 15 1531.53 1558.44 26.91",
                        "sale 3 315.31 311.69 -3.62",
                        "fraction 0.5 35.03 34.00 -1.03",
                        "dividend 10 0.00 5.00 5.00",
                        "sale 4 280.28 279.72 -0.56");
        assertThat(gains(BEN))
                .containsExactly(
                        "sale 10 800.00 1000.00 200.00",
                        "sale 15 1200.00 1530.00 330.00",
                        "sale 10 800.00 1050.00 250.00",
                        "dividend 1500 0.00 750.00 750.00",
                        "sale 10 533.14 670.00 136.86");
        assertThat(gains(CLEO))
                .containsExactly(
                        "fraction 0.5 34.00 33.96 -0.04",
                        "dividend -10 0.00 -5.00 -5.00",
                        "short-sale 10 670.00 679.32 9.32");
    }

    @Test
    void theTaxReportFollowsAnAssetThroughItsInstrumentsAndHasNoGainAcrossCurrencies() {
        assertThat(columns(tax(DORA), "symbol", "kind", "quantity", "cost", "costAsset", "proceeds", "asset", "gain"))
                .containsExactly(
                        "BOLT2 sale 4 400.00 null 440.00 USD 40.00",
                        "BOLT2 dividend 6 0.00 null 0.05 USD 0.05",
                        "BOLT fraction 0.5 33.33 null 33.33 USD 0.00",
                        "EURUSD sale 120.00 132.00 USD 120.00 EUR null",
                        "BOLTEUR sale 9 566.67 USD 558.00 EUR null");
    }

    /** Seven of the shares that Dora sells for euros leave her dollars like a withdrawal. */
    @Test
    void theJournalFollowsAnAssetThroughItsInstruments() {
        assertThat(columns(journal(DORA).roundTrips(), "symbol", "side", "quantity", "dividends", "profit"))
                .containsExactly(
                        "EURUSD long 1000.00 0.00 null", "BOLT long 22.5 0.05 null", "BOLTEUR long 9 0.00 4.00");
    }

    @Test
    void thePositionsHaveTheGainsOfTheTaxReportsAlsoIfTheGatewayRestartsAfterEachOutput() {
        ReadModel steady = new ReadModel(BOUNDS, event -> {});
        ReadModel restarted = new ReadModel(BOUNDS, event -> {});
        for (byte[] output : WEEK.outputs) {
            steady.onOutput(new UnsafeBuffer(output), 0, output.length);
            restarted.onOutput(new UnsafeBuffer(output), 0, output.length);
            ReadModel next = new ReadModel(BOUNDS, event -> {});
            copy(restarted::transfer, next::transfer);
            restarted = next;
        }

        for (ReadModel model : List.of(steady, restarted)) {
            assertThat(position(model, ANN))
                    .isEqualTo("6 for 42043, worth 42000, gain 6465, dividends 500, cash 9964422");
            assertThat(position(model, BEN))
                    .isEqualTo("1494 for 8057286, worth 10458000, gain 166686, dividends 75000, cash 10109400");
            assertThat(position(model, CLEO)).isEqualTo("0 for 0, worth 0, gain 428, dividends -500, cash 10000428");
            assertThat(positionsOfDora(model))
                    .containsExactly(
                            "0 of 9 for 0, gain 0, day 0",
                            "7 of 9 for 60000, gain 4005, day 4000",
                            "2 of 9 for 12000, gain 0, day 400",
                            "1438 of 143800 for 158180, gain 0, day 0");
        }
        for (int account = ANN; account <= CLEO; account++) {
            assertThat(position(steady, account))
                    .contains("gain "
                            + tax(account).rows().stream()
                                    .map(row -> new BigDecimal(row.getString("gain")))
                                    .reduce(BigDecimal.ZERO, BigDecimal::add)
                                    .unscaledValue()
                            + ",");
        }
    }

    /**
     * The equity is the cash and the worth of the shares above. Ann gains nothing from the shares that she got by
     * mistake.
     */
    @Test
    void theJournalsEndWithTheEquityOfTheAccounts() {
        assertThat(List.of(ANN, BEN, CLEO))
                .map(account -> journal(account).results().getFirst().curve().getLast())
                .map(last -> last.equity() + " " + last.profit())
                .containsExactly("100064.22 64.22", "205674.00 5674.00", "100004.28 4.28");
    }

    @Test
    void theRoundTripsFollowTheSplitTheDividendAndTheAmendedTrades() {
        assertThat(List.of(ANN, CLEO))
                .flatMap(account ->
                        columns(journal(account).roundTrips(), "side", "quantity", "entryPrice", "dividends", "profit"))
                .containsExactly("long 52.5 68.190476 5.00 null", "short 10.5 68.00 -5.00 4.28");
    }

    @Test
    void theSettlementLeavesOutTheCancelledTradeAndHasTheCorrectionOnItsOwnDay() {
        assertThat(settlement(6))
                .containsExactly("0 USD 3.97", "1 ACME -18", "1 USD 1858.03", "2 ACME 18", "2 USD -1862.00");
        assertThat(settlement(7)).isEmpty();
        assertThat(settlement(9))
                .containsExactly("0 USD 0.28", "1 ACME -4", "1 USD 279.72", "2 ACME 4", "2 USD -290.00", "3 USD 10.00");
    }

    @Test
    void theTradeHistoryAndTheComplianceReportShowWhatWasAmended() {
        Filter ofBen = new Filter(OptionalInt.of(BEN), OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), 100);
        Table trades = reports.trades(ofBen).await();

        assertThat(columns(trades, "amendment", "price", "quantity", "value", "reason"))
                .filteredOn(row -> !row.startsWith("null"))
                .containsExactly(
                        "corrected 67.00 10 670.00 wrong price", "cancelled 120.00 0 0.00 far from the market");
        assertThat(columns(trades, "executionId")).isEqualTo(columns(trades, "sequence"));
        assertThat(columns(
                        reports.compliance("amended-trade", ofBen).await(),
                        "account",
                        "counterparty",
                        "quantity",
                        "ratio"))
                .containsExactly("5 4 8 0.0000", "3 2 10 1.0000", "1 2 5 0.0000");
    }

    @Test
    void theHistoriesMarkALiquidationAndTheComplianceReportDoesNotBlameTheCustomerForIt() {
        Filter all = new Filter(OptionalInt.of(FINN), OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), 100);

        assertThat(columns(reports.trades(all).await(), "quantity", "price", "sellShort", "liquidation"))
                .containsExactly(
                        "40 18.00 null true", "10 12.00 null null", "1 12.00 null null", "100 10.00 true null");
        assertThat(columns(reports.orders(all).await(), "orderType", "price", "status", "liquidation"))
                .startsWith("limit 18.00 filled true", "limit 12.00 filled null", "stop null filled null");
        assertThat(columns(reports.compliance("all", all).await(), "account", "check", "quantity"))
                .filteredOn(row -> row.startsWith(FINN + " "))
                .containsExactly("6 large-order 10", "6 large-order 100");
    }

    @Test
    void marketDataAndHistoryHaveEachTradeOfTheLiquidatedAccountAndTheBookThatIsLeft() {
        MarketModel market = new MarketModel(MarketLimits.DEFAULTS, new MarketListener() {});
        RecordedMarket history = new RecordedMarket();
        for (byte[] output : WEEK.outputs) {
            market.onOutput(new UnsafeBuffer(output), 0, output.length);
            history.onOutput(new UnsafeBuffer(output), 0, output.length);
        }

        InstrumentMarket zinc = market.instrument("ZINC").orElseThrow();
        BookSnapshot book = BookSnapshot.of(zinc.book(), 5, 0, 0);
        assertThat(book.bids()).isEmpty();
        assertThat(book.asks()).containsExactly(18_00, 10, 1);
        assertThat(zinc.trades().count()).isEqualTo(4);
        assertThat(history.trades().rows()).isEqualTo(WEEK.trades.size());
    }

    @Test
    void theExchangeTheLedgerAndTheReportsHaveTheSameBalances() {
        FollowedOutputs.Source exchange = new FollowedOutputs.Source() {
            @Override
            public ExchangeState exchangeState() {
                return WEEK.core.view().exchangeState();
            }

            @Override
            public FollowedOutputs open(long from) {
                throw new AssertionError("a reconciliation reads no outputs");
            }
        };
        Table all = new Reconciliation(vertx, exchange, reports)
                .compare(true, 100)
                .await()
                .table();
        Replica live = new Replica();
        WEEK.outputs.forEach(output -> live.onOutput(new UnsafeBuffer(output), 0, output.length));

        assertThat(columns(all, "account", "asset", "exchange", "ledger", "reports"))
                .contains(
                        "0 ACME 150 150 150",
                        "0 USD 1085.50 1085.50 1085.50",
                        "0 IRON 133 133 133",
                        "8 IRON 100 100 100",
                        "9 IRON -100 -100 -100",
                        "1 ACME 6 6 6",
                        "1 USD 99644.22 99644.22 99644.22",
                        "2 ACME 1494 1494 1494",
                        "2 USD 101094.00 101094.00 101094.00",
                        "3 ACME 0 0 0",
                        "3 USD 100004.28 100004.28 100004.28",
                        "6 ZINC -49 -49 -49",
                        "7 USD -400.00 -400.00 -400.00");
        assertThat(columns(all, "difference")).allMatch(difference -> new BigDecimal(difference).signum() == 0);
        for (int account = 0; account <= CLEO; account++) {
            for (int asset : List.of(USD, ACME)) {
                assertThat(live.owns(account, asset)).isEqualTo(WEEK.core.view().available(account, asset));
            }
        }
    }

    @Test
    void aReplayWritesTheSameBytesAlsoIfTheCoreRestartsAfterEachCommand() {
        List<byte[]> replayed = new ArrayList<>();
        ExchangeCore core = new ExchangeCore(16);
        for (TradingWeek.Command command : WEEK.journal) {
            replayed.addAll(TradingWeek.apply(core, command));
            ExchangeCore next = new ExchangeCore(16);
            copy(core::transfer, next::transfer);
            core = next;
        }

        assertThat(replayed).containsExactlyElementsOf(WEEK.outputs);
        assertThat(core.view().violation()).isEmpty();
    }

    /** 100 shares become 133 1/3. Each has cost 6.75, and the 33 1/3 above a lot are paid at 9.00. */
    @Test
    void anOddLotIsSoldAtTheCashInLieuPriceAndAShortPositionBuysItBack() {
        ReadModel model = new ReadModel(BOUNDS, event -> {});
        WEEK.outputs.forEach(output -> model.onOutput(new UnsafeBuffer(output), 0, output.length));

        assertThat(position(model, HUGO, IRON_USD))
                .isEqualTo("1 for 67500, worth 67500, gain 7500, dividends 0, cash 940000");
        assertThat(position(model, IRIS, IRON_USD))
                .isEqualTo("-1 for -67500, worth -67500, gain -7500, dividends 0, cash 1060000");
        assertThat(gains(HUGO)).containsExactly("fraction 0.333333 2.25 3.00 0.75", "fraction 33 222.75 297.00 74.25");
        assertThat(gains(IRIS))
                .containsExactly("fraction 0.333333 3.00 2.25 -0.75", "fraction 33 297.00 222.75 -74.25");
        // The journal values the remaining lot at the account's latest price, 9.00.
        assertThat(List.of(HUGO, IRIS))
                .map(account -> journal(account).results().getFirst().curve().getLast())
                .map(last -> last.equity() + " " + last.profit())
                .containsExactly("10300.00 300.00", "9700.00 -300.00");
    }

    private static String position(ReadModel model, int id) {
        return position(model, id, STOCK);
    }

    private static String position(ReadModel model, int id, int instrument) {
        Account account = model.account(id).orElseThrow();
        Position position = Objects.requireNonNull(account.positions().get(instrument));
        Valuation now = position.valuation();
        return "%d for %s, worth %s, gain %s, dividends %s, cash %d"
                .formatted(
                        position.lots(),
                        now.cost(),
                        now.value(),
                        now.realisedProfit(),
                        position.dividends(),
                        account.balance(model.asset(USD).orElseThrow()).available());
    }

    private static List<String> positionsOfDora(ReadModel model) {
        return model.account(DORA).orElseThrow().positions().values().stream()
                .map(position -> "%d of %d for %s, gain %s, day %s"
                        .formatted(
                                position.lots(),
                                position.combined().units(),
                                position.valuation().cost(),
                                position.valuation().realisedProfit(),
                                position.valuation().dayProfit()))
                .toList();
    }

    private static Table tax(int account) {
        Filter all = new Filter(OptionalInt.of(account), OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), 100);
        return new TaxReport(reports).of(account, all).await();
    }

    private static JournalReport.Journal journal(int account) {
        Filter all = new Filter(OptionalInt.of(account), OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), 100);
        return new JournalReport(reports).of(account, all).await();
    }

    private static List<String> gains(int account) {
        return columns(tax(account), "kind", "quantity", "cost", "proceeds", "gain");
    }

    private static List<String> settlement(int ofJanuary) {
        return columns(
                reports.settlement(LocalDate.of(2026, 1, ofJanuary), OptionalInt.empty())
                        .await(),
                "account",
                "asset",
                "amount");
    }

    private static List<String> columns(Table table, String... names) {
        return table.rows().stream()
                .map(row -> Arrays.stream(names)
                        .map(name -> String.valueOf(row.getValue(name)))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static void copy(Consumer<Snapshot> from, Consumer<Snapshot> to) {
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        SnapshotWriter saving = new SnapshotWriter((block, length) -> saved.write(block, 0, length));
        from.accept(saving);
        saving.finish();
        ByteArrayInputStream bytes = new ByteArrayInputStream(saved.toByteArray());
        SnapshotReader loading = new SnapshotReader((into, length) -> bytes.readNBytes(into, 0, length));
        to.accept(loading);
        loading.finish();
    }
}
