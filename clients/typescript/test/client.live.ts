/* Tests the client with a running exchange at BOURSE_URL that has demo accounts. */

import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Bourse, pathOf, type AccountEvent, type OrderBook, type Query } from '../src/node.ts';

const SYMBOL = 'AERO01';
const url = process.env['BOURSE_URL'] ?? 'http://localhost:8080';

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

describe('the client with a running exchange', { timeout: 120_000 }, async () => {
  const anyone = new Bourse(url);
  const trader = await Bourse.demo(url);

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

  it('replaces an order, and cancels all', async () => {
    const [order] = await Promise.all([SYMBOL, 'BANK01', 'BANK02'].map((one) => trader.buy(one, 7, { price: '1.00' })));
    await trader.replace(order?.id ?? '', { quantity: 5, price: '1.01' });
    assert.deepEqual(
      (await trader.orders({ symbol: SYMBOL })).map(({ quantity, price }) => [quantity, price]),
      [['5', '1.01']],
    );
    assert.deepEqual([await trader.cancelAll(SYMBOL), await trader.cancelAll(), await trader.orders()], [1, 2, []]);
  });

  it('signs in with a password', async () => {
    const credentials = { user: `ts${Date.now()}`, password: 'a long enough password' };
    await anyone.call('POST', '/v1/user', credentials);
    assert.deepEqual((await new Bourse(url, credentials).call('GET', '/v1/keys')).keys, []);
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
    const key = await trader.call('POST', '/v1/keys', {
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
});
