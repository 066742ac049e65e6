import info.bitrich.xchangestream.binance.BinanceStreamingExchange;
import info.bitrich.xchangestream.binance.KlineSubscription;
import info.bitrich.xchangestream.core.ProductSubscription;
import info.bitrich.xchangestream.core.StreamingExchangeFactory;
import io.reactivex.rxjava3.core.Observable;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.binance.BinanceAuthenticated;
import org.knowm.xchange.binance.dto.BinanceException;
import org.knowm.xchange.binance.dto.marketdata.KlineInterval;
import org.knowm.xchange.binance.dto.trade.BinanceCancelOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceQueryOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceTradeHistoryParams;
import org.knowm.xchange.client.ExchangeRestProxyBuilder;
import org.knowm.xchange.currency.Currency;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.dto.Order.OrderStatus;
import org.knowm.xchange.dto.Order.OrderType;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.instrument.Instrument;

// Trades with XChange, in a market that runs. BinanceClientsIT starts it, with assertions.
final Instrument pair = new CurrencyPair("ETH", "USDT");
final BigDecimal amount = new BigDecimal("0.1");

void main(String[] arguments) {
    try {
        if (arguments[0].equals("listenKeys")) {
            tradeByStreams(connectWithEd25519());
        } else {
            trade(connect());
            followTheMarket(connect());
            askForAListenKey(connect());
        }
        System.exit(0);
    } catch (Throwable failure) {
        // The library's threads would keep the program alive.
        failure.printStackTrace();
        System.exit(1);
    }
}

BinanceStreamingExchange connect() {
    ExchangeSpecification specification = new BinanceStreamingExchange().getDefaultExchangeSpecification();
    specification.setApiKey("k".repeat(64));
    specification.setSecretKey("s".repeat(64));
    return (BinanceStreamingExchange) StreamingExchangeFactory.INSTANCE.createExchange(specification);
}

BinanceStreamingExchange connectWithEd25519() throws GeneralSecurityException {
    byte[] privateKey = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    ExchangeSpecification specification = new BinanceStreamingExchange().getDefaultExchangeSpecification();
    specification.setApiKey("k".repeat(64));
    specification.setSecretKey(Base64.getEncoder().encodeToString(privateKey));
    specification.setExchangeSpecificParametersItem("ed25519", true);
    return (BinanceStreamingExchange) StreamingExchangeFactory.INSTANCE.createExchange(specification);
}

void trade(BinanceStreamingExchange exchange) throws IOException {
    var accounts = exchange.getAccountService();
    var trading = exchange.getTradeService();
    assert exchange.getExchangeMetaData().getInstruments().get(pair).getCounterMinimumAmount().intValue() == 5;
    assert accounts.getDynamicTradingFeesByInstrument().get(pair).getTakerFee().doubleValue() == 0.001;

    String bought = trading.placeMarketOrder(new MarketOrder(OrderType.BID, amount, pair));
    var fill = trading.getTradeHistory(new BinanceTradeHistoryParams(pair)).getUserTrades().getFirst();
    assert fill.getOrderId().equals(bought) && fill.getFeeCurrency().equals(Currency.ETH) : fill;

    BigDecimal last = exchange.getMarketDataService().getTicker(pair).getLast();
    BigDecimal price = BigDecimal.valueOf(last.longValue() * 9 / 10);
    String bid = trading.placeLimitOrder(new LimitOrder(OrderType.BID, amount, pair, null, null, price));
    assert trading.getOpenOrders().getOpenOrders().getFirst().getId().equals(bid);
    var cash = accounts.getAccountInfo().getWallet().getBalance(Currency.USDT);
    assert cash.getFrozen().compareTo(price.multiply(amount)) == 0 : cash;
    trading.cancelOrder(new BinanceCancelOrderParams(pair, bid, null));
    assert trading.getOrder(new BinanceQueryOrderParams(pair, bid)).iterator().next().getStatus().isFinal();
}

void followTheMarket(BinanceStreamingExchange exchange) {
    var products = ProductSubscription.create().addOrderbook(pair).addTicker(pair).addTrades(pair).build();
    exchange.connect(new KlineSubscription(Map.of(pair, Set.of(KlineInterval.m1))), products).blockingAwait();
    var streams = exchange.getStreamingMarketDataService();
    assert streams.getTicker(pair).blockingFirst().getLast().signum() > 0;
    assert streams.getTrades(pair).blockingFirst().getPrice().signum() > 0;
    assert streams.getKlines(pair, KlineInterval.m1).blockingFirst().getClose().signum() > 0;
    assert streams.getOrderBook(pair).map(book -> book.getBids().size()).skip(1).blockingFirst() > 5;
    exchange.disconnect().blockingAwait();
}

/** This version gets its private streams with a listen key, so they fail at Binance, and must fail here. */
void askForAListenKey(BinanceStreamingExchange exchange) {
    try {
        exchange.connect(ProductSubscription.create().addOrders(pair).build());
        throw new AssertionError("got a listen key");
    } catch (BinanceException refusal) {
        assert refusal.getHttpStatusCode() == 410 : refusal;
        assert refusal.getMessage().contains("listenKeys: true") : refusal;
    }
}

/** Orders go over the WebSocket API, and their reports come by a listen key. */
void tradeByStreams(BinanceStreamingExchange exchange) throws IOException {
    exchange.connect(ProductSubscription.create().addTicker(pair).addOrders(pair).build()).blockingAwait();
    // Only this tells that the logon was answered.
    Observable.interval(20, TimeUnit.MILLISECONDS).filter(_ -> exchange.isAlive()).blockingFirst();
    var trading = exchange.getStreamingTradeService();
    var orders = trading.getOrderChanges(pair).replay().autoConnect(0);
    var fills = trading.getUserTrades(pair).replay().autoConnect(0);
    var cash = exchange.getStreamingAccountService().getBalanceChanges(Currency.USDT).replay().autoConnect(0);

    assert trading.placeMarketOrder(new MarketOrder(OrderType.BID, amount, pair)).blockingGet() == 0;
    String bought = first(orders, order -> order.getStatus() == OrderStatus.FILLED).getId();
    var fill = first(fills, trade -> trade.getOrderId().equals(bought));
    assert fill.getFeeCurrency().equals(Currency.ETH) : fill;

    BigDecimal price = BigDecimal.valueOf(fill.getPrice().longValue() * 9 / 10);
    var bid = new LimitOrder.Builder(OrderType.BID, pair).originalAmount(amount).limitPrice(price);
    assert trading.placeLimitOrder(bid.userReference("bid").build()).blockingGet() == 0;
    String id = first(orders, order -> order instanceof LimitOrder && order.getStatus() == OrderStatus.NEW).getId();
    first(cash, balance -> balance.getFrozen().compareTo(price.multiply(amount)) == 0);
    assert trading.cancelOrder(new BinanceCancelOrderParams(pair, id, "bid")).blockingGet() == 0;
    assert first(orders, order -> order.getStatus() == OrderStatus.CANCELED).getId().equals(id);

    // XChange does this each half hour.
    var rest = ExchangeRestProxyBuilder.forInterface(BinanceAuthenticated.class, exchange.getExchangeSpecification())
            .build();
    String key = exchange.getExchangeSpecification().getApiKey();
    rest.keepAliveUserDataStream(key, rest.startUserDataStream(key).getListenKey());
    exchange.disconnect().blockingAwait();
}

<T> T first(Observable<T> events, Predicate<T> wanted) {
    return events.filter(wanted::test).timeout(1, TimeUnit.MINUTES).blockingFirst();
}
