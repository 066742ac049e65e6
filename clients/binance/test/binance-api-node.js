import assert from 'node:assert/strict';
import { test } from 'node:test';
import Binance from 'binance-api-node';
import { apiKey, apiSecret, drive, Events, whileTrading } from './sandbox.js';

const client = Binance.default({ apiKey, apiSecret });
const symbol = 'ETHUSDT';
const last = (await client.prices())[symbol];
const at = (factor) => Math.round(last * factor);

test('it reads markets, candles, book, trades and its rate limit', async () => {
  assert.ok((await client.exchangeInfo()).symbols.some((market) => market.symbol === symbol));
  assert.equal((await client.candles({ symbol })).at(-1).close, last);
  assert.equal((await client.book({ symbol })).asks[0].price, (await client.allBookTickers())[symbol].askPrice);
  assert.equal((await client.aggTrades({ symbol })).at(-1).price, last);
  assert.equal((await client.dailyStats({ symbol })).lastPrice, last);
  assert.match(Object.values(client.getInfo())[0].usedWeight1m, /^\d+$/);
});

test('it places, replaces and cancels a limit order', async () => {
  const offer = { symbol, side: 'SELL', type: 'LIMIT', quantity: 2, price: at(1.5) };
  const first = await client.order({ ...offer, useServerTime: true });
  const { orderId } = (await client.updateOrder({ ...offer, cancelOrderId: first.orderId })).newOrderResponse;
  assert.equal((await client.accountInfo()).balances.find(({ asset }) => asset === 'ETH').locked, '2.00000000');
  assert.equal((await client.cancelOrder({ symbol, orderId })).status, 'CANCELED');
  await assert.rejects(client.cancelOrder({ symbol, orderId }), { code: -2011 });
});

test('it buys at the market, and finds its trades', async () => {
  const order = await client.order({ symbol, side: 'BUY', type: 'MARKET', quantity: 0.5 });
  assert.equal((await client.myTrades({ symbol }))[0].id, order.fills[0].tradeId);
});

test('it follows the market streams', async () => {
  const first = (kind, ...parameters) => new Promise((resolve) => client.ws[kind](...parameters, resolve));
  const [tickers, ...events] = await whileTrading(
    first('allMiniTickers'),
    first('candles', symbol, '1m'),
    first('partialDepth', { symbol, level: 5 }),
    ...['trades', 'aggTrades', 'depth', 'ticker', 'bookTicker'].map((kind) => first(kind, symbol)),
  );
  assert.ok(tickers.length > 1);
  for (const event of events) assert.equal(event.symbol, symbol);
});

test('it sees its stop order and its OCO in the user data', async () => {
  const events = new Events();
  await client.ws.user(events.add);
  const sell = { symbol, side: 'SELL', quantity: 0.1, stopPrice: at(0.9) };
  const stop = await client.order({ ...sell, type: 'STOP_LOSS_LIMIT', price: at(0.5) });
  const { orderListId } = await client.orderOco({ ...sell, price: at(1.5), stopLimitPrice: at(0.5) });
  await drive('jump', { symbol, percent: '-20' });
  await events.find((event) => event.orderId === stop.orderId && event.orderStatus === 'FILLED');
  await events.find((event) => event.orderListId === orderListId && event.orderStatus === 'FILLED');
  await events.find((event) => event.eventType === 'outboundAccountPosition');
  assert.equal((await client.getOrderOco({ orderListId })).listOrderStatus, 'ALL_DONE');
});
