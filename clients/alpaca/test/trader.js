// Makes the calls that Alpaca's SDK has for stocks. AlpacaClientsIT runs it in a sealed network, with a paused sandbox.
import assert from 'node:assert/strict';
import { afterEach, before, test } from 'node:test';
import { Alpaca, marketData, NotFoundError, PermissionError, TimeFrame, trading } from '@alpacahq/alpaca-trade-api';
import { drive, Events, whileTrading } from '../../binance/test/sandbox.js';

// The sandbox does not know this key.
const alpaca = new Alpaca({ keyId: 'PKMADEUPFORTHISTEST0', secret: 's'.repeat(40) });
const { orders, positions } = alpaca.trading;
const { stocks } = alpaca.marketData;
const updates = new Events();
const DAY = 86_400_000;

const price = async (symbol, factor) => ((await alpaca.marketData.getLatestPrice(symbol)) * factor).toFixed(2);
const update = (order, event) => updates.find((each) => each.order.id === order.id && each.event === event);
const now = async () => (await alpaca.trading.clock.legacyClock()).timestamp;

/** The SDK converts whatever comes, so this asks its models whether each field that they require is there. */
function complete(model, ...values) {
  assert.notEqual(values.length, 0, `no ${model}`);
  const isComplete = trading[`instanceOf${model}`] ?? marketData[`instanceOf${model}`];
  for (const value of values) assert.ok(isComplete(value), `no complete ${model}: ${JSON.stringify(value)}`);
  return values[0];
}

function open(stream) {
  stream.onError((error) => assert.fail(error));
  stream.connect();
  return stream.whenAuthenticated();
}

before(async () => {
  const stream = alpaca.trading.stream().onTradeUpdate(updates.add);
  const listening = new Promise((resolve) => stream.once('subscription', resolve));
  stream.subscribeTradeUpdates();
  await open(stream);
  await listening;
});

afterEach(() => alpaca.trading.closeAllPositions({ cancelOrders: true }));

test('a bracket stops its loss and cancels its take profit', async () => {
  const bracket = await orders.bracket({
    symbol: 'AAPL',
    side: 'buy',
    qty: 10,
    takeProfit: { limitPrice: await price('AAPL', 1.05) },
    stopLoss: { stopPrice: await price('AAPL', 0.98) },
  });
  assert.equal((await update(complete('Order', bracket), 'fill')).positionQty, '10');
  const [profit, stop] = (await orders.getOrderByOrderID({ orderId: bracket.id, nested: true })).legs;

  await drive('jump', { symbol: 'AAPL', percent: '-4' });

  assert.equal((await update(stop, 'fill')).positionQty, '0');
  await update(profit, 'canceled');
});

test('a short sale is closed, and is among the activities', async () => {
  const sale = await alpaca.trading.submitAndWait({ type: 'market', symbol: 'TSLA', side: 'sell', qty: 8 });
  assert.equal(sale.status, 'filled');
  assert.equal(complete('Position', await positions.getOpenPosition({ symbolOrAssetId: 'TSLA' })).qty, '-8');

  await update(await positions.deleteOpenPosition({ symbolOrAssetId: 'TSLA' }), 'fill');

  assert.deepEqual(await positions.getAllOpenPositions(), []);
  const fills = await alpaca.trading.collectActivitiesByType({ activityType: 'FILL', orderId: sale.id });
  assert.deepEqual([...new Set(fills.map((fill) => fill.side))], ['sell_short']);
  assert.ok((await alpaca.trading.collectActivities({ pageSize: 10 })).length > fills.length);
});

test('a replace gives a new order', async () => {
  const terms = { symbol: 'MSFT', side: 'buy', qty: 1, limitPrice: await price('MSFT', 0.9), clientOrderId: 'mine' };
  const first = await orders.limit(terms);
  const second = await orders.patchOrderByOrderId({ orderId: first.id, patchOrderRequest: { qty: '2' } });

  assert.equal((await update(first, 'replaced')).order.replacedBy, second.id);
  assert.equal((await orders.getOrderByClientOrderId({ clientOrderId: 'mine' })).status, 'replaced');
  await orders.deleteOrderByOrderID({ orderId: second.id });
  await update(second, 'canceled');
});

test('each kind of order is taken', async () => {
  await update(await orders.market({ symbol: 'KO', side: 'buy', notional: 500 }), 'fill');
  const [low, high] = [await price('KO', 0.9), await price('KO', 1.1)];
  const sale = { symbol: 'KO', side: 'sell', qty: 1 };
  await orders.stop({ ...sale, stopPrice: low });
  await orders.stopLimit({ ...sale, stopPrice: low, limitPrice: low });
  await orders.trailingStop({ ...sale, trailPercent: 5 });
  await orders.oco({ ...sale, takeProfit: { limitPrice: high }, stopLoss: { stopPrice: low } });
  await orders.oto({ symbol: 'F', side: 'buy', qty: 1, limitPrice: 5, takeProfit: { limitPrice: 20 } });

  const all = await orders.getAllOrders({ status: 'open', symbols: ['KO', 'F'], nested: true, assetClass: ['us_equity'] });
  complete('Order', ...all);
  assert.equal(all.length, 5);
  assert.ok((await orders.deleteAllOrders()).every((each) => each.status === 200));
  complete('PositionClosedResponse', ...(await alpaca.trading.closeAllPositions()));
  await assert.rejects(orders.limit({ symbol: 'SPY', side: 'buy', qty: 10_000, limitPrice: 500 }), PermissionError);
});

test('the account and the market are described', async () => {
  const { account, accountConfigurations, assets, calendar, clock, portfolioHistory } = alpaca.trading;
  const start = await now();

  assert.ok((await alpaca.trading.validateConnection()).ok);
  complete('Account', await account.getAccount());
  complete('AccountConfigurations', await accountConfigurations.getAccountConfig());
  complete('Assets', ...(await assets.getV2Assets({ status: 'active' })));
  complete('Assets', await assets.getV2AssetsSymbolOrAssetId({ symbolOrAssetId: 'SPY' }));
  complete('LegacyClock', await clock.legacyClock());
  complete('LegacyCalendarDay', ...(await calendar.legacyCalendar({ start, end: new Date(+start + 7 * DAY) })));
  complete('PortfolioHistory', await portfolioHistory.getAccountPortfolioHistory({ period: '1W', timeframe: '1D' }));
});

test('bars, trades and quotes come in pages', async () => {
  const start = await now();
  await price('SPY', 1);
  await drive('step', { duration: '2m' });
  const days = { timeframe: TimeFrame.Day, start: new Date(+start - 30 * DAY), adjustment: 'all' };

  const paged = await alpaca.marketData.getStockBars({ ...days, symbols: ['SPY', 'QQQ'], limit: 7 });
  assert.deepEqual(paged.SPY, await alpaca.marketData.getStockBarsFor('SPY', days));
  assert.ok(paged.QQQ.length > 20);
  complete('StockBar', ...(await alpaca.marketData.collectStockBarSingle({ ...days, symbol: 'SPY' })));
  complete('StockTrade', ...(await alpaca.marketData.collectStockTradeSingle({ symbol: 'SPY', start })));
  complete('StockQuote', ...(await alpaca.marketData.collectStockQuoteSingle({ symbol: 'SPY', start })));
  assert.ok((await alpaca.marketData.getStockTradesFor('SPY', { start }))[0].timestamp >= start);
  assert.ok((await alpaca.marketData.getStockQuotesFor('SPY', { start }))[0].askPrice > 0);
});

test('the latest values agree with the snapshot', async () => {
  const [one, many] = [{ symbol: 'SPY' }, { symbols: 'SPY' }];
  const snapshot = await stocks.stockSnapshotSingle(one);

  assert.deepEqual((await stocks.stockLatestTradeSingle(one)).trade, snapshot.latestTrade);
  assert.deepEqual((await stocks.stockLatestQuoteSingle(one)).quote, snapshot.latestQuote);
  assert.deepEqual((await stocks.stockLatestBarSingle(one)).bar, snapshot.minuteBar);
  assert.equal((await stocks.stockLatestTrades(many)).trades.SPY.p, snapshot.latestTrade.p);
  assert.equal((await stocks.stockLatestQuotes(many)).quotes.SPY.ap, snapshot.latestQuote.ap);
  assert.equal((await stocks.stockLatestBars(many)).bars.SPY.c, snapshot.minuteBar.c);
  assert.equal((await stocks.stockSnapshots(many)).SPY.prevDailyBar.c, snapshot.prevDailyBar.c);
});

test('a split is listed', async () => {
  const { accessToken } = await drive('session', { trader: 'operator' });
  await fetch(`${process.env.BOURSE_URL}/v1/corporateActions`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${accessToken}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ symbol: 'NVDA', type: 'split', newShares: 4, oldShares: 1, now: true }),
  });

  const { forwardSplits } = await alpaca.marketData.collectCorporateActions({ symbols: 'NVDA' });
  assert.equal(complete('ForwardSplit', ...forwardSplits).newRate, 4);
});

test('market data and news come in streams', async () => {
  const [trades, quotes, bars, stories] = [new Events(), new Events(), new Events(), new Events()];
  const stream = alpaca.marketData.stockStream().onTrade(trades.add).onQuote(quotes.add).onBar(bars.add);
  const news = alpaca.marketData.newsStream().onNews(stories.add);
  const listening = new Promise((resolve) => news.once('subscription', resolve));
  await Promise.all([open(stream), open(news)]);
  stream.subscribeForBars(['AMD']);
  stream.subscribeForQuotes(['AMD']);
  stream.subscribeForTrades(['AMD']);
  news.subscribeForNews(['AMD']);

  const [trade, quote] = await whileTrading(trades.find(Boolean), quotes.find(Boolean), listening);
  assert.ok(Math.abs(trade.price / quote.askPrice - 1) < 0.1 && trade.timestamp <= (await now()));
  await drive('step', { duration: '1m' });
  assert.ok((await whileTrading(bars.find(Boolean)))[0].volume > 0);
  await drive('news', { symbol: 'AMD', headline: 'A chip' });
  assert.equal((await stories.find(Boolean)).headline, 'A chip');
  complete('News', ...(await alpaca.marketData.news.news({ symbols: 'AMD' })).news);
});

test('what Bourse lacks is an error of the API', async () => {
  await assert.rejects(alpaca.trading.clock.clock(), NotFoundError);
  await assert.rejects(alpaca.trading.calendar.calendar({ market: 'NYSE' }), NotFoundError);
  await assert.rejects(alpaca.trading.subscribeActivities(), NotFoundError);
  await assert.rejects(alpaca.marketData.subscribeCorporateActions(), NotFoundError);
});
