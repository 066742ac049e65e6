/* Checks the real messages of all WebSockets against the AsyncAPI document that the exchange at BOURSE_URL serves. */

import assert from 'node:assert/strict';
import { on, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { describe, it, type TestContext } from 'node:test';
import { WebSocket } from 'ws';
import { Bourse, pathOf } from '../src/node.ts';
import { readAsyncApi } from './asyncapi.ts';

const SYMBOL = 'AERO01';
const url = process.env['BOURSE_URL'] ?? 'http://localhost:8080';
const passwordFile = process.env['BOURSE_PASSWORD_FILE'] ?? '../../.bourse/gateway/operator-password';

describe('the messages of the WebSockets', { timeout: 120_000 }, async () => {
  const sockets = await readAsyncApi(await (await fetch(`${url}/asyncapi.json`)).text(), 'asyncapi.json');
  const trader = await Bourse.demo(url);
  const token = await trader.session.token();

  /** A connection that checks each message in both directions. */
  async function connect(test: TestContext, address: string) {
    const socket = new WebSocket(url.replace(/^http/, 'ws') + address);
    const incoming = on(socket, 'message', { close: ['close'] });
    test.after(() => socket.close());
    await once(socket, 'open');
    // Only a slow client gets 'missed'.
    const unseen = new Set(sockets.names(address, 'send').filter((name) => name !== 'missed'));
    const until = async (isWanted: (message: any) => boolean): Promise<any> => {
      for (;;) {
        const { value, done } = await incoming.next();
        assert.ok(!done, `${address} was closed before ${[...unseen]}`);
        const message = JSON.parse(String(value[0]));
        unseen.delete(sockets.nameOf(address, 'send', message));
        if (isWanted(message)) {
          return message;
        }
      }
    };
    return {
      until,
      untilEachKindHasCome: async () => unseen.size === 0 || until(() => unseen.size === 0),
      send: (...messages: object[]): void =>
        messages.forEach((message) => {
          sockets.nameOf(address, 'receive', message);
          socket.send(JSON.stringify(message));
        }),
      sendWrong: (): void => socket.send('{"type":"unknown"}'),
    };
  }

  /** Cancels a trade and changes a symbol, both of stocks that end with 1. */
  async function intervene(): Promise<void> {
    const operator = new Bourse(url, { user: 'operator', password: readFileSync(passwordFile, 'utf8').trim() });
    const symbol = `Z${Date.now() % 100_000}`;
    const stock = { symbol: `${symbol}A1`, base: symbol, quote: 'USD', tickSize: '0.01', lotSize: '1' };
    await operator.call('POST', '/v1/assets', { symbol, decimals: 0 });
    await operator.call('POST', '/v1/instruments', stock);
    const change = { symbol: stock.symbol, type: 'symbol-change', newSymbol: `${symbol}B1`, now: true };
    await operator.call('POST', '/v1/corporateActions', change);
    let execution: string | undefined;
    while (execution === undefined) {
      await trader.buy('BANK01', 1);
      execution = (await trader.call('GET', pathOf('/v1/execution', { symbol: 'BANK01' }))).executions[0]?.id;
    }
    await operator.call('POST', `/v1/trades/${execution}/cancellation`, { reason: 'clearly erroneous' });
  }

  it('of an account are as documented', async (test) => {
    const stream = await connect(test, '/v1/stream');
    const call = (call: string, fields: object): void => stream.send({ type: 'call', call, ...fields });
    const event = (name: string): Promise<any> => stream.until(({ event }) => event === name);
    const order = { symbol: SYMBOL, side: 'buy', quantity: '3' };
    stream.send({ type: 'login', token }, { type: 'subscribe', id: 'events' });
    await stream.until(({ id }) => id === 'events');
    call('placeOrder', { body: { ...order, orderType: 'limit', price: '1.00', displayQuantity: '1' } });
    const parameters = { id: (await event('accepted')).orderId };
    call('replaceOrder', { parameters, body: { quantity: '4' } });
    await event('replaced');
    call('cancelOrder', { parameters });
    await event('cancelled');
    call('placeOrder', { body: { ...order, orderType: 'market', clientOrderId: 'mine' } });
    await event('executed');
    stream.send({ type: 'ping', id: 'alive' });
    stream.sendWrong();
    await stream.untilEachKindHasCome();
  });

  it('of market data are as documented', async (test) => {
    const stream = await connect(test, '/v1/marketdata/stream');
    const subscribe = { type: 'subscribe', symbol: '*1' };
    stream.send(
      { type: 'login', token },
      { type: 'subscribe', channel: 'book', symbol: SYMBOL, depth: 10 },
      { ...subscribe, channel: 'trades' },
      { ...subscribe, channel: 'candles', resolution: 1 },
      { type: 'ping' },
    );
    await stream.until(({ type }) => type === 'pong');
    await intervene();
    stream.sendWrong();
    await stream.untilEachKindHasCome();
    await trader.call('POST', `/v1/instruments/${SYMBOL}/bookHash`);
    await stream.until(({ hash }) => hash !== undefined);
  });

  it('of the analysis are as documented', async (test) => {
    const stream = await connect(test, '/v1/analysis/stream');
    stream.send(...['states', 'news'].map((channel) => ({ type: 'subscribe', channel, symbol: '*' })));
    stream.send({ type: 'subscribe', channel: 'signals', symbols: ['*1', '*2'], engine: 'range', after: 'oldest' });
    stream.send({ type: 'ping' });
    await stream.until(({ type }) => type === 'pong');
    await fetch(`${url}/v1/analysis/news`, {
      method: 'POST',
      headers: { authorization: 'Bearer test-vendor', 'content-type': 'application/json' },
      body: JSON.stringify({ id: crypto.randomUUID(), time: Date.now() * 1_000, symbols: ['TRAN10'], headline: 'Up' }),
    });
    stream.sendWrong();
    await stream.untilEachKindHasCome();
  });

  it('of the page are as documented', async (test) => {
    const stream = await connect(test, '/eventbus/websocket');
    const client = crypto.randomUUID();
    const request = (body: object, more = {}): void =>
      stream.send({ type: 'send', address: 'bourse.view', body: { client, ...body }, ...more });
    const windows = [{ id: 1, search: '', sort: 'symbol', offset: 0, limit: 5 }];
    const charts = [
      { id: 2, symbol: SYMBOL, period: '1s', indicators: 'rsi:14' },
      { id: 3, symbol: SYMBOL, period: 'never' },
    ];
    stream.send({ type: 'register', address: `frames.${client}` }, { type: 'ping' });
    stream.sendWrong();
    request({ op: 'view', client: 'another' }, { replyAddress: 'refused' });
    request({ op: 'view', windows, charts, signals: true, summary: true }, { replyAddress: 'view' });
    const parts = new Set(['windows', 'rows', 'charts', 'signals', 'summary']);
    await stream.until(({ body }) => {
      if (body?.type === 'frame') {
        request({ op: 'acknowledge', sequence: body.sequence });
        Object.keys(body).forEach((part) => parts.delete(part));
      }
      return parts.size === 0;
    });
    await stream.untilEachKindHasCome();
  });
});
