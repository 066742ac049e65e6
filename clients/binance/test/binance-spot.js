import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Spot } from '@binance/spot';
import { apiKey, apiSecret, drive, Events, whileTrading } from './sandbox.js';

// The client waits only a second by default, which a busy build machine can exceed.
const timeout = 60_000;
const client = new Spot({
  configurationRestAPI: { apiKey, apiSecret, timeout },
  configurationWebsocketAPI: { apiKey, apiSecret, timeout },
  configurationWebsocketStreams: {},
});
const symbol = 'ETHUSDT';
const rest = async (call, parameters) => (await client.restAPI[call]({ symbol, ...parameters })).data();
const last = (await rest('tickerPrice')).price;
const at = (factor) => Math.round(last * factor);
const offer = { side: 'SELL', type: 'LIMIT', timeInForce: 'GTC', quantity: 2, price: at(1.5) };

test('it reads markets, candles, book, trades and its rate limit', async () => {
  const info = await client.restAPI.exchangeInfo({ symbols: [symbol, 'BTCUSDT'] });
  assert.equal((await info.data()).symbols[0].baseAsset, 'ETH');
  assert.equal(info.rateLimits[0].rateLimitType, 'REQUEST_WEIGHT');
  assert.equal((await rest('klines', { interval: '4h', limit: 50 }))[49][4], last);
  assert.equal((await rest('depth', { limit: 10 })).bids.length, 10);
  assert.equal((await rest('getTrades')).at(-1).price, last);
  for (const ticker of ['ticker24hr', 'ticker', 'tickerTradingDay']) assert.equal((await rest(ticker)).lastPrice, last);
});

test('it places, replaces, amends and cancels a limit order', async () => {
  const { orderId: cancelOrderId } = await rest('newOrder', offer);
  const replaced = await rest('orderCancelReplace', { ...offer, cancelOrderId, cancelReplaceMode: 'STOP_ON_FAILURE' });
  const { orderId } = replaced.newOrderResponse;
  await rest('orderAmendKeepPriority', { orderId, newQty: 1 });
  assert.equal((await rest('getAccount')).balances.find(({ asset }) => asset === 'ETH').locked, '1.00000000');
  assert.equal((await rest('deleteOrder', { orderId })).status, 'CANCELED');
  await assert.rejects(rest('deleteOrder', { orderId }), { name: 'BadRequestError', message: 'Unknown order sent.' });
});

test('it buys at the market, and finds its trades', async () => {
  const order = await rest('newOrder', { side: 'BUY', type: 'MARKET', quoteOrderQty: 500 });
  assert.equal((await rest('myTrades', { orderId: order.orderId }))[0].id, order.fills[0].tradeId);
});

test('it follows the market streams', async () => {
  const streams = await client.websocketStreams.connect();
  const first = (kind, more) => new Promise((resolve) => streams[kind]({ symbol, ...more }).on('message', resolve));
  const events = await whileTrading(
    first('trade'),
    first('diffBookDepth', { updateSpeed: '100ms' }),
    first('kline', { interval: '1m' }),
    first('miniTicker'),
    first('bookTicker'),
  );
  assert.deepEqual(
    events.map(({ e, s }) => e ?? s),
    ['trade', 'depthUpdate', 'kline', '24hrMiniTicker', symbol],
  );
});

test('it trades over the WebSocket API, and sees its stop order and its OCO in the user data', async () => {
  const api = await client.websocketAPI.connect();
  const events = new Events();
  (await api.userDataStreamSubscribeSignature()).stream.on('message', events.add);
  const { orderId } = (await api.orderPlace({ symbol, ...offer })).data;
  assert.equal((await api.orderCancel({ symbol, orderId })).data.status, 'CANCELED');
  assert.equal((await api.accountStatus({ omitZeroBalances: true })).data.canTrade, true);
  const stop = await api.orderPlace({ symbol, side: 'SELL', type: 'STOP_LOSS', quantity: 0.1, stopPrice: at(0.9) });
  const list = await rest('orderListOco', {
    side: 'BUY',
    quantity: 0.1,
    aboveType: 'STOP_LOSS',
    aboveStopPrice: at(1.5),
    belowType: 'LIMIT_MAKER',
    belowPrice: at(0.9),
  });
  await drive('jump', { symbol, percent: '-20' });
  await events.find(({ i, X }) => i === stop.data.orderId && X === 'FILLED');
  await events.find(({ g, L }) => g === list.orderListId && L === 'ALL_DONE');
  await events.find(({ e }) => e === 'outboundAccountPosition');
});

test('it signs with an Ed25519 key of the sandbox, and logs on with it', async () => {
  const headers = { Authorization: `Bearer ${process.env.BOURSE_TOKEN}` };
  const [{ key, privateKey }] = (await (await fetch(`${process.env.BOURSE_URL}/v1/sandbox`, { headers })).json()).traders;
  const { restAPI, websocketAPI } = new Spot({
    configurationRestAPI: { apiKey: key, privateKey, timeout },
    configurationWebsocketAPI: { apiKey: key, privateKey, timeout },
  });
  assert.equal((await (await restAPI.getAccount()).data()).canTrade, true);
  const api = await websocketAPI.connect();
  const events = new Events();
  await api.sessionLogon();
  (await api.userDataStreamSubscribe()).stream.on('message', events.add);
  const { orderId } = (await api.orderPlace({ symbol, side: 'BUY', type: 'MARKET', quantity: 0.01 })).data;
  await events.find(({ i, X }) => i === orderId && X === 'FILLED');
});
