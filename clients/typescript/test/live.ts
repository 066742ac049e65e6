/*
 * Tests the client with a running exchange. BOURSE_URL is its address. BOURSE_USER and BOURSE_PASSWORD are those of a
 * user with a verified account and some money. Run in the folder webroot:
 *
 *   npm run --silent test:compile && node --experimental-websocket --test target/test/clients/typescript/test/live.js
 */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { describe, it } from 'node:test';
import { Bourse, pathOf, type AccountEvent, type Query } from '../src/bourse.ts';
import type { OrderBook } from '../src/types.ts';

const README = '../clients/typescript/README.md';
const SYMBOL = 'AERO01';
const url = process.env['BOURSE_URL'] ?? 'http://localhost:8080';
const user = process.env['BOURSE_USER'] ?? '';
const password = process.env['BOURSE_PASSWORD'] ?? '';

/** Returns the first items, then ends the loop. */
async function first<T>(count: number, items: AsyncIterable<T>): Promise<readonly T[]> {
  const found: T[] = [];
  for await (const item of items) {
    if (found.push(item) === count) {
      break;
    }
  }
  return found;
}

/** The prices fall from the highest ask to the lowest bid. A side can be empty, since the market trades. */
function assertOrdered({ bids, asks }: OrderBook): void {
  const prices = [...asks.toReversed(), ...bids].map(({ price }) => Number(price));
  assert.deepEqual(
    prices,
    [...new Set(prices)].sort((one, other) => other - one),
  );
}

describe('the client with a running exchange', { timeout: 60_000 }, () => {
  const anyone = new Bourse(url);
  const trader = new Bourse(url, { user, password });

  it('reads the market without a user', async () => {
    const symbols = (await anyone.instruments()).map(({ symbol }) => symbol);
    assert.ok(symbols.includes(SYMBOL));
    assertOrdered(await anyone.book(SYMBOL));
  });

  it('follows the order book', async () => {
    const books = await first(3, anyone.books(SYMBOL, 2));
    for (const book of books) {
      assert.ok(book.bids.length <= 2 && book.asks.length <= 2);
      assertOrdered(book);
    }
    assert.equal(new Set(books.map(({ sequence }) => sequence)).size, 3);
  });

  it('places an order once if it is sent twice', async () => {
    const fields = { clientOrderId: 'sent twice', price: '1.00' };
    const once = await trader.buy(SYMBOL, 7, fields);
    const again = await trader.buy(SYMBOL, '7', fields);
    assert.deepEqual([again.id, again.repeated], [once.id, true]);
    assert.deepEqual(
      (await trader.orders()).map(({ id }) => id),
      [once.id],
    );
    assert.equal((await trader.cancel('client:sent twice')).cancelledQuantity, '7');
  });

  it('delivers the events of an order in order and from any sequence on', async () => {
    const { id } = await trader.buy(SYMBOL, 1);
    const own: AccountEvent[] = [];
    for await (const event of trader.events(0)) {
      if (event.orderId === id && own.push(event) === 2) {
        break;
      }
    }
    assert.deepEqual(
      own.map(({ event }) => event),
      ['accepted', 'executed'],
    );
    assert.deepEqual(await first(1, trader.events(own[0]?.sequence)), own.slice(1));
  });

  it('delivers trades live and without a gap', async () => {
    const stored = (query: Query) => anyone.call('GET', pathOf('/v1/marketdata/trades', { symbol: SYMBOL, ...query }));
    const after: string = (await stored({ limit: 1 })).trades[0]?.id ?? '0';
    const live = first(3, anyone.trades(SYMBOL, after));
    await trader.buy(SYMBOL, 1);
    assert.deepEqual(await live, (await stored({ after, limit: 3 })).trades);
  });

  it('selects instruments by a pattern', async () => {
    for (const channel of ['states', 'signals', 'trades'] as const) {
      const items = await first(3, anyone.subscribe(channel, ['*1', 'A*']));
      items.forEach(({ symbol }) => assert.match(symbol, /1$|^A/));
    }
    await assert.rejects(first(1, anyone.subscribe('news', [''])), { status: 400, field: 'symbol' });
  });

  it('signs requests with a key', async () => {
    const key = await trader.call<{ key: string; secret: string }>('POST', '/v1/keys', {
      label: 'test',
      scopes: ['read'],
    });
    const program = new Bourse(url, key);
    assert.ok((await program.positions()).length > 0);
    assert.equal((await first(1, program.events(0))).length, 1);
    await assert.rejects(program.buy(SYMBOL, 1), { status: 403, code: 'scope-missing' });
  });

  it('reports the wrong field, and ends a loop that cannot work', async () => {
    await assert.rejects(trader.buy(SYMBOL, '-1'), { status: 400, field: 'quantity' });
    await assert.rejects(first(1, anyone.trades('NONE', '1')), { code: 'unknown-instrument' });
    await assert.rejects(first(1, anyone.events()), { status: 400 });
  });

  it('works as in the README', async () => {
    const [, example = ''] = /```ts\n(.*?)```/s.exec(await readFile(README, 'utf8')) ?? [];
    const program = example
      .replace('./bourse/bourse.ts', new URL('../src/bourse.js', import.meta.url).href)
      .replace('http://localhost:8080', url)
      .replace('alice', user)
      .replace('correct horse battery', password);
    const flags = ['--experimental-websocket', '--input-type=module', '--eval'];
    const node = spawn(process.execPath, [...flags, program], { timeout: 50_000 });
    let faults = '';
    node.stderr.on('data', (text: Buffer) => (faults += text.toString()));
    let output = '';
    for await (const text of node.stdout) {
      output += text;
      if (/status: 'filled'[^]*\n\d+\.\d\d \d+\n/.test(output)) {
        node.kill();
      }
    }
    assert.match(output, /status: 'filled'[^]*\n\d+\.\d\d \d+\n/, faults);
  });
});
