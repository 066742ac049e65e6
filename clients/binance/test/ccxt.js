import assert from 'node:assert/strict';
import { test } from 'node:test';
import ccxt from 'ccxt';
import { apiKey, apiSecret, drive, whileTrading } from './sandbox.js';

const SYMBOL = 'ETH/USDT';
const exchange = new ccxt.pro.binance({ apiKey, secret: apiSecret });
const { last } = await exchange.fetchTicker(SYMBOL);
const at = (factor) => Math.round(last * factor);

test('it reads markets, candles, book, trades and fees', async () => {
  const market = exchange.market('BTC/USDT');
  assert.deepEqual([market.active, market.precision.price, market.precision.amount], [true, 0.01, 0.00001]);
  const candles = await exchange.fetchOHLCV(SYMBOL, '15m', undefined, 200);
  assert.equal(candles[199][0] - candles[0][0], 199 * 900_000);
  const book = await exchange.fetchOrderBook(SYMBOL);
  assert.equal((await exchange.fetchBidsAsks([SYMBOL]))[SYMBOL].ask, book.asks[0][0]);
  assert.equal((await exchange.fetchTrades(SYMBOL)).at(-1).price, last);
  assert.equal((await exchange.fetchTickers([SYMBOL, 'BTC/USDT']))[SYMBOL].last, last);
  assert.equal((await exchange.fetchTradingFee(SYMBOL)).taker, 0.001);
  assert.equal((await exchange.fetchStatus()).status, 'ok');
});

test('it finds no markets of the other kinds', async () => {
  const options = { fetchMarkets: { types: ['spot', 'linear', 'inverse', 'option', 'stock'] } };
  const markets = await new ccxt.binance({ apiKey, secret: apiSecret, options }).loadMarkets();
  assert.deepEqual(Object.keys(markets), Object.keys(exchange.markets));
});

test('it places, replaces and cancels a limit order', async () => {
  const first = await exchange.createLimitSellOrder(SYMBOL, 2, at(1.5));
  const second = await exchange.editOrder(first.id, SYMBOL, 'limit', 'sell', 3, at(1.6));
  assert.equal((await exchange.fetchOrder(first.id, SYMBOL)).status, 'canceled');
  assert.equal((await exchange.fetchOpenOrders(SYMBOL))[0].clientOrderId, second.clientOrderId);
  assert.equal((await exchange.fetchBalance()).ETH.used, 3);
  assert.equal((await exchange.cancelOrder(second.id, SYMBOL)).status, 'canceled');
  await assert.rejects(exchange.cancelOrder(second.id, SYMBOL), ccxt.OrderNotFound);
});

test('it buys a quantity and an amount at the market, and finds its trades', async () => {
  const order = await exchange.createMarketBuyOrder(SYMBOL, 0.5);
  assert.deepEqual([order.status, order.filled, order.fee.currency], ['closed', 0.5, 'ETH']);
  assert.equal((await exchange.fetchMyTrades(SYMBOL))[0].id, order.trades[0].id);
  const { cost } = await exchange.createMarketBuyOrderWithCost(SYMBOL, 1000);
  assert.ok(cost > 990 && cost <= 1000);
  assert.equal((await exchange.fetchClosedOrders(SYMBOL)).length, 2);
});

test('it gets the exceptions that it knows', async () => {
  await assert.rejects(exchange.createLimitSellOrder(SYMBOL, 50, at(2)), ccxt.InsufficientFunds);
  await assert.rejects(exchange.createPostOnlyOrder(SYMBOL, 'limit', 'buy', 1, at(2)), ccxt.OrderImmediatelyFillable);
  await assert.rejects(exchange.fetchOrder('999999999', SYMBOL), ccxt.OrderNotFound);
  await assert.rejects(exchange.publicGetDepth({ symbol: 'NONE' }), ccxt.BadSymbol);
  await assert.rejects(exchange.privateGetAccount({ timestamp: 1 }), ccxt.InvalidNonce);
  const wrongSecret = new ccxt.binance({ apiKey: process.env.BOURSE_KEY, secret: apiSecret });
  await assert.rejects(wrongSecret.privateGetAccount(), ccxt.AuthenticationError);
});

test('it watches the market, and its book equals the snapshot', async () => {
  const [book, trades, candles, ticker, best] = await whileTrading(
    exchange.watchOrderBook(SYMBOL),
    exchange.watchTrades(SYMBOL),
    exchange.watchOHLCV(SYMBOL, '1m'),
    exchange.watchTicker(SYMBOL),
    exchange.watchBidsAsks([SYMBOL]),
  );
  for (const price of [trades[0].price, candles[0][4], ticker.last, best[SYMBOL].bid]) {
    assert.ok(price > at(0.9) && price < at(1.1));
  }
  await drive('step', { duration: '10s' });
  const snapshot = await exchange.fetchOrderBook(SYMBOL, 1000);
  while (book.nonce < snapshot.nonce) await exchange.watchOrderBook(SYMBOL);
  assert.deepEqual([[...book.bids], [...book.asks]], [snapshot.bids, snapshot.asks]);
});

test('it trades over the WebSocket API', async () => {
  const first = await exchange.createOrderWs(SYMBOL, 'limit', 'sell', 1, at(1.5));
  const second = await exchange.editOrderWs(first.id, SYMBOL, 'limit', 'sell', 2, at(1.6));
  // ccxt does not parse the spot balances of this answer.
  const { balances } = (await exchange.fetchBalanceWs()).info;
  assert.equal(balances.find(({ asset }) => asset === 'ETH').locked, '2.00000000');
  assert.equal((await exchange.fetchOpenOrdersWs(SYMBOL)).length, 1);
  assert.equal((await exchange.cancelOrderWs(second.id, SYMBOL)).status, 'canceled');
});

test('it watches its stop order and its OCO being triggered', async () => {
  await exchange.authenticate();
  const watched = Promise.all([exchange.watchMyTrades(SYMBOL), exchange.watchBalance()]);
  const stop = await exchange.createOrder(SYMBOL, 'market', 'sell', 0.1, undefined, { stopLossPrice: at(0.9) });
  await exchange.createOrder(SYMBOL, 'limit', 'buy', 0.1, at(1.6), { triggerPrice: at(1.5) });
  const list = await exchange.privatePostOrderListOco({
    symbol: 'ETHUSDT',
    side: 'SELL',
    quantity: 0.1,
    aboveType: 'LIMIT_MAKER',
    abovePrice: at(1.5),
    belowType: 'STOP_LOSS',
    belowStopPrice: at(0.9),
  });
  await drive('jump', { symbol: 'ETHUSDT', percent: '-20' });
  const [trades, balance] = await watched;
  assert.equal(trades[0].order, stop.id);
  assert.ok(balance.ETH.total > 0);
  const status = (leg) => exchange.orders.find((order) => order.id === String(leg.orderId))?.status;
  while (status(list.orders[0]) !== 'closed') await exchange.watchOrders(SYMBOL);
  assert.equal(status(list.orders[1]), 'expired');
  assert.equal((await exchange.cancelAllOrders(SYMBOL)).length, 1);
});
