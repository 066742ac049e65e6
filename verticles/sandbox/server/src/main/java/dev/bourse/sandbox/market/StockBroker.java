package dev.bourse.sandbox.market;

import static dev.bourse.exchange.message.CommandWriter.KEEP;
import static dev.bourse.exchange.message.CommandWriter.KEEP_INT;

import dev.bourse.dialect.Dialect;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.scenario.UsStocks;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.crowd.CrowdStock;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Sets a running market up for the clients of a stock broker. Each step does nothing the second time. */
final class StockBroker {
    /** The step in which a market gets the broker's stocks. */
    static final String LISTING = "stocks";

    /** More than margin allows an account that has not grown a hundredfold. */
    private static final BigDecimal CREDIT = BigDecimal.valueOf(20_000_000);

    /** What the house and each account of the crowd get of a stock. It leaves room for many splits. */
    private static final long SHARES = 100_000_000;

    /** How many tickers a market lists on demand. */
    private static final int MAX_TICKERS = 1_000;

    /** Changes only {@link Bounds#queueOrders}. */
    private static final Bounds QUEUEING = new Bounds(KEEP, KEEP_INT, KEEP_INT, KEEP_INT, KEEP_INT, 0, 0, 0, 0, 0, 1);

    private final DrivenMarket market;
    private final CoreView view;
    private final CommandWriter writer;
    private final Interventions interventions;

    StockBroker(DrivenMarket market) {
        this.market = market;
        view = market.view();
        writer = market.writer();
        interventions = new Interventions(market);
    }

    /** Lists the broker's stocks, unless the user has chosen the instruments. All stocks then queue orders. */
    void listStocks() {
        if (!market.isFirst(LISTING)) {
            return;
        }
        // An operator may have taken a symbol.
        List<CrowdStock> stocks = market.blueprint().brokerStocks().stream()
                .filter(stock -> view.instrumentId(stock.symbol()) < 0 && assetId(stock.symbol()) < 0)
                .toList();
        list(stocks);
        IntStream.of(stocks()).forEach(stock -> market.execute(writer.setBounds(0, stock, QUEUEING)));
    }

    /** Lists the plausible tickers among some symbols, unless the user has chosen the instruments. */
    void listTickers(List<String> symbols) {
        List<CrowdStock> stocks = symbols.stream()
                .distinct()
                .flatMap(symbol -> UsStocks.ofTicker(symbol).stream())
                .filter(stock -> view.instrumentId(stock.symbol()) < 0)
                .toList();
        if (stocks.isEmpty() || market.blueprint().brokerStocks().isEmpty()) {
            return;
        }
        int total =
                market.instruments().size() - market.blueprint().instruments().size() + stocks.size();
        if (total > MAX_TICKERS) {
            throw Problem.of(
                    ErrorCode.CONFLICT,
                    "A sandbox lists at most " + MAX_TICKERS + " tickers on demand, but "
                            + stocks.getLast().symbol() + " would be number " + total);
        }
        list(stocks);
        stocks.forEach(stock -> market.execute(writer.setBounds(0, view.instrumentId(stock.symbol()), QUEUEING)));
        interventions.fundLoans();
    }

    private void list(List<CrowdStock> stocks) {
        stocks.forEach(stock -> list(stock.instrument()));
        if (!stocks.isEmpty()) {
            market.admit(stocks);
        }
        if (market.blueprint().hasCrowd()) {
            stocks.forEach(stock -> interventions.tradeFirstLot(stock.instrument()));
        }
    }

    private void list(FlowInstrument stock) {
        int dollar = assetId(stock.currency());
        BigDecimal step = stock.tick().multiply(stock.lot()).movePointRight(view.assetDecimals(dollar));
        // Tickers such as LTC and SOL are also the names of coins.
        String asset = assetId(stock.symbol()) < 0 ? stock.symbol() : stock.symbol() + ".US";
        market.execute(writer.addAsset(0, CommandWriter.NEXT_ID, stock.lot().scale(), asset));
        int shares = assetId(asset);
        market.execute(writer.lengthOf(writer.addInstrument(0)
                .instrumentId(CommandWriter.NEXT_ID)
                .baseAssetId(shares)
                .quoteAssetId(dollar)
                .lotBaseUnits(1)
                .tickQuoteUnits(1)
                .symbol(stock.symbol())
                .tickDivisor(BigDecimal.ONE.divide(step).intValueExact())));
        int id = view.instrumentId(stock.symbol());
        market.execute(writer.setPriceBands(0, id, 0, 0, stock.referencePrice()));
        interventions.setGrid(stock);
        // It is closed until then. While the whole market is halted, it stays so.
        market.send(writer.changePhaseImmediately(0, id, market.scheduledPhase()));
        for (int account : market.makerAccounts()) {
            market.execute(writer.deposit(0, account, shares, SHARES * stock.shareLots(), shares));
        }
    }

    /** Prepares the market for a client, and its account if it has one. */
    void welcome(Dialect.Brokerage brokerage, OptionalInt account) {
        listStocks();
        // The usual coins would take most of the processor time, although a broker's client never sees them.
        if (!market.blueprint().brokerStocks().isEmpty() && market.isFirst("on demand")) {
            market.tradeOnDemand();
        }
        account.ifPresent(id -> open(id, brokerage));
    }

    /** Makes an account like a new one at the broker. What a scenario or a test has chosen for it stays. */
    private void open(int account, Dialect.Brokerage brokerage) {
        int dollar = assetId(UsStocks.CURRENCY);
        if (dollar < 0 || !market.isFirst("account " + account)) {
            return;
        }
        Map<String, BigDecimal> usual = market.blueprint().usualBalances(account);
        replace(account, dollar, usual, brokerage.dollars());
        for (int stock : stocks()) {
            replace(account, view.priced(stock).baseAssetId(), usual, BigDecimal.ZERO);
        }
        if (market.blueprint().hasUsualFees()) {
            market.execute(writer.setFeeSchedule(0, account, FeeSchedule.FREE));
        }
        if (view.portfolio(account).isEmpty()) {
            interventions.setCredit(account, UsStocks.CURRENCY, CREDIT);
        } else {
            interventions.fundLoans();
        }
    }

    /** Sets a balance that is still the usual one. */
    private void replace(int account, int asset, Map<String, BigDecimal> usual, BigDecimal amount) {
        String symbol = view.assetSymbol(asset);
        BigDecimal present = BigDecimal.valueOf(view.available(account, asset), view.assetDecimals(asset));
        if (usual.containsKey(symbol) && present.compareTo(usual.get(symbol)) == 0) {
            interventions.setBalance(account, symbol, amount);
        }
    }

    /** The instruments that are priced in dollars. */
    private int[] stocks() {
        int dollar = assetId(UsStocks.CURRENCY);
        return IntStream.range(0, view.instrumentCount())
                .map(view::instrumentId)
                .filter(id ->
                        view.quoteAssetId(id) == dollar && !view.priced(id).isDelisted())
                .toArray();
    }

    /** -1 if there is no such asset. */
    int assetId(String symbol) {
        return IntStream.range(0, view.assetCount())
                .map(view::assetId)
                .filter(id -> view.assetSymbol(id).equals(symbol))
                .findFirst()
                .orElse(-1);
    }
}
