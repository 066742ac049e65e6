import assert from 'node:assert/strict';
import { afterEach, describe, it, mock } from 'node:test';
import { Bourse } from '../../../clients/typescript/src/bourse.ts';
import type { AccountStore } from '../../src/account/account-store.ts';
import { OrderEntry } from '../../src/account/order-entry.ts';

/** Order entry of an account that has bought 10 ACME and has one open order. It logs questions, calls and messages. */
function entry(answer: (bourse: Bourse) => boolean, reply: object = { status: 'new', remainingQuantity: '1' }) {
  const log: string[] = [];
  const bourse = new Bourse('http://bourse');
  mock.method(globalThis, 'fetch', async (url: URL, { method }: RequestInit) => {
    log.push(`${method} ${url.pathname}`);
    return Response.json(reply);
  });
  const account = {
    refresh: async () => undefined,
    findInstrument: async () => ({ quote: 'USD' }),
    position: () => ({ quantity: '10', boughtQuantity: '10', soldQuantity: '0' }),
    ordersOf: () => [{}],
  };
  const orders = new OrderEntry(bourse, account as unknown as AccountStore, {
    ask: async ({ title }) => {
      log.push(title);
      return answer(bourse);
    },
    notify: (text) => log.push(text),
    marketPrice: () => '100.00',
  });
  return { orders, log };
}

describe('order entry', () => {
  afterEach(() => mock.restoreAll());

  it('sends one click at once, unless the price is far from the market', async () => {
    const { orders, log } = entry(() => false);
    for (const price of ['100.00', '109.00']) {
      await orders.place({ symbol: 'ACME', side: 'buy', quantity: '1', price }, { confirm: false });
    }
    assert.deepEqual(log, ['POST /v1/order', 'The order to buy 1 ACME is open.', 'Confirm the order']);
  });

  it('sends nothing if the user changes while it asks', async () => {
    const { orders, log } = entry(({ session }) => {
      session.forget();
      return true;
    });
    await orders.cancelAll(undefined);
    assert.deepEqual(log, ['Cancel all orders', 'The session has ended. Nothing was sent.']);
  });

  it('keeps the stops of a position that cannot be closed now', async () => {
    const { orders, log } = entry(() => true, {
      accepted: false,
      problem: { code: 'market-halted', detail: 'Halted' },
    });
    await orders.close('ACME');
    assert.deepEqual(log, ['POST /v1/order/preview', 'Halted']);
  });

  it('explains why a position cannot be reversed', async () => {
    const { orders, log } = entry(() => true);
    await orders.reverse('ACME');
    assert.deepEqual(log, ['To reverse, you must sell 20 ACME, but you hold 10. The exchange has no short sales.']);
  });
});
