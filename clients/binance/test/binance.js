import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { test } from 'node:test';
import { MainClient, WebsocketAPIClient, WebsocketClient } from 'binance';
import { apiKey, apiSecret, Events, whileTrading } from './sandbox.js';

const client = new MainClient({ api_key: apiKey, api_secret: apiSecret });
const symbol = 'ETHUSDT';
const { price } = await client.getSymbolPriceTicker({ symbol });
const bid = { symbol, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', quantity: 0.1, price: Math.round(price * 0.9) };
const balance = async (asset) => (await client.getBalances()).find(({ coin }) => coin === asset);

test('it finds out what its key may do', async () => {
  assert.equal((await client.getSystemStatus()).status, 0);
  assert.equal((await client.getAccountStatus()).data, 'Normal');
  assert.equal((await client.getApiKeyPermissions()).enableSpotAndMarginTrading, true);
  assert.equal((await client.getAssetDetail({ asset: 'ETH' })).ETH.withdrawStatus, false);
  assert.deepEqual(await client.getAllCrossMarginPairs(), []);
});

test('it sees its orders in the balances of the wallet', async () => {
  const before = await balance('ETH');
  await client.submitNewOrder({ symbol, side: 'BUY', type: 'MARKET', quantity: 0.1 });
  assert.equal(((await balance('ETH')).free - before.free).toFixed(6), '0.099900');
  const { orderId } = await client.submitNewOrder({ ...bid });
  assert.equal(Number((await balance('USDT')).locked), bid.price / 10);
  assert.equal((await client.cancelOrder({ symbol, orderId })).status, 'CANCELED');
  assert.equal(Number((await client.getUserAsset({ asset: 'USDT' }))[0].locked), 0);
});

test('it follows the market streams', async () => {
  const streams = new WebsocketClient();
  const events = new Events();
  streams.on('message', events.add);
  streams.subscribeSpotTrades(symbol);
  streams.subscribeSpotKline(symbol, '1m');
  await whileTrading(...['trade', 'kline'].map((kind) => events.find(({ e }) => e === kind)));
});

const ed25519 = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
for (const [kind, secret] of Object.entries({ HMAC: apiSecret, Ed25519: ed25519 })) {
  test(`it trades over the WebSocket API with an ${kind} key, and sees that in the user data`, async () => {
    const api = new WebsocketAPIClient({ api_key: apiKey, api_secret: secret });
    const events = new Events();
    api.getWSClient().on('message', events.add);
    await api.subscribeUserDataStream('mainWSAPI');
    const { orderId } = (await api.submitNewSpotOrder({ ...bid, timestamp: Date.now() })).result;
    await api.cancelSpotOrder({ symbol, orderId, timestamp: Date.now() });
    await events.find(({ i, X }) => i === orderId && X === 'CANCELED');
  });
}
