package dev.bourse.sandbox.market;

import static dev.bourse.exchange.matching.Side.BUY;
import static dev.bourse.exchange.matching.Side.SELL;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.PlayLoans;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.sandbox.scenario.SandboxTrader;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The actions that a test can take on a market, but that are impossible on a real one. All of them use the core's usual
 * commands.
 */
public final class Interventions {

    /** The highest balance in smallest units. It leaves room for the maximum number of traders to have this much. */
    public static final long MAX_BALANCE = Money.MAX / 64;

    private static final int MAX_RISE = 100;
    private static final BigDecimal LOWEST_PERCENT = new BigDecimal("-90");
    private static final BigDecimal HIGHEST_PERCENT = new BigDecimal("1000");

    private final DrivenMarket market;
    private final CoreView view;
    private final CommandWriter writer;

    public Interventions(DrivenMarket market) {
        this.market = market;
        view = market.view();
        writer = market.writer();
    }

    void open(SandboxTrader trader) {
        market.execute(writer.openAccount(0, trader.account()));
        market.execute(writer.changeKyc(0, trader.account(), Kyc.VERIFIED));
        trader.balances().forEach((asset, amount) -> {
            try {
                setBalance(trader.account(), asset, amount);
            } catch (Problem refused) {
                throw new StartFailure(
                        "the balance of " + trader.name() + " in " + asset + ": " + refused.detail(), refused);
            }
        });
    }

    /** Gives an instrument its tick table, which a market file cannot have. */
    void setGrid(FlowInstrument listed) {
        if (!listed.grid().allowsEveryTick()) {
            int id = market.instrument(listed.symbol());
            market.execute(writer.setTicks(0, id, view.priced(id).tickDivisor(), listed.grid()));
        }
    }

    /** Gives even a quiet stock a last price, and a first candle that joins its invented past. */
    void tradeFirstLot(FlowInstrument listed) {
        tradeUpTo(market.instrument(listed.symbol()), true, listed.referencePrice());
    }

    /** Sets the available balance. Amounts held for open orders stay held. */
    void setBalance(int account, String symbol, BigDecimal amount) {
        market.listIfBrokers(symbol);
        Asset asset = asset(symbol);
        if (amount.signum() < 0 || amount.compareTo(asset.step().times(MAX_BALANCE)) > 0) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "amount must be from 0 to " + asset.text(MAX_BALANCE) + ", but is "
                                    + amount.toPlainString())
                    .field("amount");
        }
        setAvailable(account, asset.id(), asset.step().count("amount", amount.toPlainString()));
    }

    /** The same in the asset's smallest units. */
    public void setAvailable(int account, int assetId, long units) {
        Asset asset = asset(view.assetSymbol(assetId));
        long lacking = units - view.available(account, asset.id());
        String reference = "sandbox " + market.lastOutput();
        if (lacking > 0) {
            market.execute(writer.deposit(0, account, asset.id(), lacking, reference, cost(asset, lacking)));
        } else if (lacking < 0) {
            // A withdrawal would wait for a bank and be blocked by a halt. Correcting a deposit takes effect at once.
            long deposit = market.lastOutput() + 1;
            market.execute(writer.deposit(0, account, asset.id(), 1, reference));
            market.execute(writer.lengthOf(writer.correctTransfer(0)
                    .reference(reference + " back")
                    .accountId(account)
                    .correctedReference(reference)
                    .correctedId(deposit)
                    .amount(1 - lacking)
                    .transferType(TransferType.WITHDRAWAL)
                    .unlimited(Flag.YES)));
        }
    }

    /** Lets an account borrow, and gives the exchange enough to lend. */
    void setCredit(int account, String symbol, BigDecimal amount) {
        Asset asset = asset(symbol);
        long limit = asset.step().count("amount", amount.toPlainString());
        market.execute(writer.setCreditLimit(0, account, asset.id(), limit));
        fundLoans();
    }

    void fundLoans() {
        PlayLoans loans = new PlayLoans(new Commands(), view::lendable, market.lastOutput());
        for (int index = 0; index < view.instrumentCount(); index++) {
            int id = view.instrumentId(index);
            loans.add(id, view.priced(id), view.assetDecimals(view.quoteAssetId(id)));
        }
        loans.commands().forEach(market::execute);
    }

    /** Shares are booked at the current price, so that they show no profit. */
    private long cost(Asset asset, long units) {
        return market.blueprint()
                .instrumentOf(asset.symbol(), market.instruments())
                .filter(traded -> view.instrumentId(traded.symbol()) >= 0)
                .map(traded -> traded.price(price(market.instrument(traded.symbol())))
                        .multiply(asset.step().times(units))
                        .movePointRight(asset(traded.currency()).decimals())
                        .min(BigDecimal.valueOf(MAX_BALANCE))
                        .longValue())
                .orElse(0L);
    }

    private Asset asset(String symbol) {
        return IntStream.range(0, view.assetCount())
                .map(view::assetId)
                .filter(id -> view.assetSymbol(id).equals(symbol))
                .mapToObj(id -> new Asset(id, symbol, view.assetDecimals(id)))
                .findFirst()
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ASSET, "The asset '" + symbol + "' does not exist")
                        .field("asset"));
    }

    /** A second halt only changes when the first one ends. */
    public void halt(String symbol, Optional<Duration> length) {
        int instrument = market.instrument(symbol);
        if (market.phase(instrument) != Phase.HALTED) {
            market.execute(writer.changePhase(0, instrument, Phase.HALTED));
        }
        market.endHaltAt(
                instrument,
                length.map(given -> market.now() + TimeUnit.MICROSECONDS.convert(given))
                        .orElse(OrderFlow.NEVER));
    }

    void unhalt(String symbol) {
        int instrument = market.instrument(symbol);
        market.endHaltAt(instrument, market.now());
        if (market.phase(instrument) == Phase.HALTED) {
            // An operator or the circuit breaker has halted all instruments.
            throw Problem.of(ErrorCode.MARKET_HALTED);
        }
    }

    void news(String symbol, String headline, Optional<BigDecimal> percent) {
        String listed = view.instrumentSymbol(market.instrument(symbol));
        percent.ifPresent(change -> jump(listed, change));
        market.publish(new Headline(market.now(), List.of(listed), headline));
    }

    /**
     * The crowd moves its quotes, the house trades with any orders still in the way, and a trade sets the new price.
     */
    public void jump(String symbol, BigDecimal percent) {
        int instrument = market.instrument(symbol);
        if (percent.compareTo(LOWEST_PERCENT) < 0 || percent.compareTo(HIGHEST_PERCENT) > 0) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "percent must be from " + LOWEST_PERCENT + " to " + HIGHEST_PERCENT + ", but is "
                                    + percent.toPlainString())
                    .field("percent");
        }
        OrderBook book = view.book(instrument);
        long moved = BigDecimal.ONE
                .add(percent.movePointLeft(2))
                .multiply(BigDecimal.valueOf(price(instrument)))
                .longValue();
        long target = book.grid().ceil(Math.max(1, moved));
        move(instrument, percent, target, () -> tradeUpTo(instrument, percent.signum() > 0, target));
    }

    /** Jumps to the price of a stop. The house waits there, so that the stop can trade even in an empty book. */
    public void jumpToStop(int instrument, boolean buys, long stop, long lots) {
        BigDecimal percent = BigDecimal.valueOf(stop - price(instrument))
                .movePointRight(2)
                .divide(BigDecimal.valueOf(price(instrument)), MathContext.DECIMAL64);
        TickTable grid = view.book(instrument).grid();
        long justBefore = buys ? grid.floor(stop - 1) : grid.ceil(stop + 1);
        move(instrument, percent, stop, () -> {
            sweep(instrument, buys, justBefore);
            // The crowd may already quote beyond the stop, and then takes a part of the house's order.
            place(
                    instrument,
                    !buys,
                    stop,
                    lots + share(instrument) + lotsUpTo(instrument, !buys, stop),
                    TimeInForce.GTC);
            place(instrument, buys, stop, share(instrument), TimeInForce.IOC);
            market.send(writer.cancelAllOfAccount(0, market.house(), instrument));
        });
    }

    private void move(int instrument, BigDecimal percent, long target, Runnable trades) {
        requireAffordable(view.instrumentSymbol(instrument), percent, target);
        market.activate(instrument);
        withoutBands(instrument, () -> {
            market.execute(writer.setPriceBands(0, instrument, 0, 0, target));
            market.shock(instrument, percent);
            trades.run();
        });
    }

    /** Lifts the price band and the collar for some trades. */
    void withoutBands(int instrument, Runnable trades) {
        int band = view.book(instrument).guard().band();
        int collar = view.book(instrument).guard().collar();
        market.execute(writer.setPriceBands(0, instrument, 0, 0, CommandWriter.KEEP));
        try {
            trades.run();
        } finally {
            market.execute(writer.setPriceBands(0, instrument, band, collar, CommandWriter.KEEP));
        }
    }

    /** The crowd and the house could not afford much higher prices. */
    private void requireAffordable(String symbol, BigDecimal percent, long target) {
        if (percent.signum() > 0
                && market.instruments().stream()
                        .anyMatch(listed ->
                                listed.symbol().equals(symbol) && target / MAX_RISE > listed.referencePrice())) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "percent must not raise the price above " + MAX_RISE + " times the initial price, but is "
                                    + percent.toPlainString())
                    .field("percent");
        }
    }

    private void tradeUpTo(int instrument, boolean rises, long target) {
        if (market.phase(instrument) != Phase.CONTINUOUS) {
            return;
        }
        place(instrument, !rises, target, share(instrument), TimeInForce.GTC);
        sweep(instrument, rises, target);
        market.send(writer.cancelAllOfAccount(0, market.house(), instrument));
    }

    /** The lots of the house's smallest order. */
    private long share(int instrument) {
        String symbol = view.instrumentSymbol(instrument);
        return market.instruments().stream()
                .filter(listed -> listed.symbol().equals(symbol))
                .mapToLong(FlowInstrument::shareLots)
                .findFirst()
                .orElse(1);
    }

    /** The house trades with all orders up to a price. */
    void sweep(int instrument, boolean rises, long target) {
        // The core bounds the trades of one order, so a deep book takes several.
        long before = Long.MAX_VALUE;
        for (long lots = lotsUpTo(instrument, rises, target);
                lots > 0 && lots < before;
                lots = lotsUpTo(instrument, rises, target)) {
            place(instrument, rises, target, lots, TimeInForce.IOC);
            before = lots;
        }
    }

    private long lotsUpTo(int instrument, boolean rises, long target) {
        LongSummaryStatistics lots = new LongSummaryStatistics();
        view.book(instrument).visitOrders(rises ? SELL : BUY, order -> {
            if (rises ? order.price <= target : order.price >= target) {
                lots.accept(order.remaining());
            }
        });
        return lots.getSum();
    }

    /** Places an order of the house. */
    public CommittedAnswer place(int instrument, boolean buy, long price, long lots, TimeInForce timeInForce) {
        writer.place(0, market.house(), instrument)
                .side(buy ? Side.BUY : Side.SELL)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(price)
                .quantity(lots);
        return market.send(CommandWriter.PLACE);
    }

    /** The last price in ticks, or the reference price before the first trade. */
    public long price(int instrument) {
        return Math.max(1, view.book(instrument).guard().market());
    }
}
