import assert from 'node:assert/strict';
import { afterEach, describe, it, mock } from 'node:test';
import { Bourse, Problem } from '../../../clients/typescript/src/bourse.ts';
import type { AccountStore } from '../../src/account/account-store.ts';
import { byKey, OrderEntry } from '../../src/account/order-entry.ts';

/** The dry run of an order that fills completely. */
const FILLS = { accepted: true, remainingQuantity: '0', cancelledQuantity: '0', value: '1000.00', fee: '0.00' };
const UNPROTECTED = 'Your orders in ACME were cancelled, stops included, but no new order is confirmed.';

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
    position: () => ({ quantity: '10' }),
    ordersOf: () => [{}],
    algorithms: { of: () => [] },
  };
  const orders = new OrderEntry(bourse, account as unknown as AccountStore, {
    ask: async ({ title }) => {
      log.push(title);
      return answer(bourse);
    },
    notify: (text) => log.push(text),
    marketPrice: () => '100.00',
  });
  return { orders, log, bourse, account };
}

describe('order entry', () => {
  afterEach(() => mock.restoreAll());

  it('sends one click at once, unless the price is far from the market', async () => {
    const { orders, log } = entry(() => false);
    for (const price of ['100.00', '109.00']) {
      await orders.place({ symbol: 'ACME', side: 'buy', quantity: '1', price }, { confirm: false });
    }
    assert.deepEqual(log, ['POST /v1/order', 'The order to buy 1 ACME at 100.00 is open.', 'Confirm the order']);
  });

  it('asks only about warnings and capital letters once the question is turned off', async () => {
    const { orders, log } = entry(() => false, { ...FILLS, status: 'new', remainingQuantity: '1' });
    orders.asksFirst.set(false);
    for (const price of ['100.00', '109.00']) {
      await orders.place({ symbol: 'ACME', side: 'buy', quantity: '1', price });
    }
    await orders.close('ACME');
    await orders.close('ACME', byKey(true));
    assert.deepEqual(
      log.filter((line) => !/preview|is open/.test(line)),
      ['POST /v1/order', 'Confirm the order', 'DELETE /v1/orders', 'POST /v1/order', 'Confirm the order'],
    );
  });

  it('swaps an exit in one batch, and places the old one again if the new one is rejected', async () => {
    const { orders, log, account } = entry(() => true, {
      accepted: true,
      results: [{}, { problem: { detail: 'Too far.' } }],
    });
    Object.assign(account, { orders: new Map([['7', { remainingQuantity: '10' }]]) });
    const before = { symbol: 'ACME', side: 'sell', quantity: '10', price: '101.00' } as const;
    await orders.substitute('7', { ...before, orderType: 'oco', stopPrice: '99.00' }, before);
    assert.deepEqual(log, [
      'Change the order',
      'POST /v1/orders/preview',
      'POST /v1/orders/batch',
      'POST /v1/order',
      'Too far.',
    ]);
  });

  it('keeps an exit that cannot be swapped now', async () => {
    const { orders, log } = entry(() => true, {
      accepted: false,
      problem: { code: 'market-halted', detail: 'Halted' },
    });
    const before = { symbol: 'ACME', side: 'sell', quantity: '10', price: '101.00' } as const;
    await orders.substitute('7', before, before);
    assert.deepEqual(log, ['Change the order', 'POST /v1/orders/preview', 'Halted']);
  });

  it('sends nothing if the user changes while it asks', async () => {
    const { orders, log } = entry(({ session }) => {
      session.forget();
      return true;
    });
    await orders.cancelAll(undefined);
    assert.deepEqual(log, ['Cancel all orders', 'The session has ended. Nothing was sent.']);
  });

  it('closes a long position without cancelling its exits', async () => {
    const { orders, log, account } = entry(() => true, { ...FILLS, status: 'new' });
    account.ordersOf = () => [{ parentId: '1' }];
    await orders.close('ACME');
    assert.deepEqual(log.slice(0, 3), ['POST /v1/orders/preview', 'Confirm the order', 'POST /v1/order']);
  });

  it('keeps the stops of a position that cannot be closed now', async () => {
    const { orders, log } = entry(() => true, {
      accepted: false,
      problem: { code: 'market-halted', detail: 'Halted' },
    });
    await orders.close('ACME');
    assert.deepEqual(log, ['POST /v1/orders/preview', 'Halted']);
  });

  it('does not offer the unanswered order of a user to the next one', async () => {
    const { orders, log, bourse } = entry(() => false);
    const order = { symbol: 'ACME', side: 'buy', quantity: '1', price: '100.00' } as const;
    mock.method(bourse, 'place', () => Promise.reject(new Problem(504, 'unknown-outcome', '')), { times: 1 });
    await orders.place(order, { confirm: false });
    Object.defineProperty(bourse.session, 'user', { value: 'bob' });
    await orders.place(order, { confirm: false });
    assert.deepEqual(log, ['No answer', 'POST /v1/order', 'The order to buy 1 ACME at 100.00 is open.']);
  });

  it('asks again if a fill turns the confirmed sale into a purchase', async () => {
    const position = { quantity: '10' };
    const answers = [true, false];
    const { orders, log, account } = entry(() => {
      position.quantity = '-40';
      return answers.shift() === true;
    }, FILLS);
    account.position = () => position;
    await orders.reverse('ACME');
    assert.deepEqual(log.slice(2), ['DELETE /v1/orders', 'POST /v1/orders/preview', 'Confirm the order', UNPROTECTED]);
  });

  it('does not close the position of the next user', async () => {
    const { orders, log, bourse, account } = entry(() => true, FILLS);
    account.refresh = async () => void (log.includes('DELETE /v1/orders') && bourse.session.forget());
    await orders.close('ACME');
    assert.deepEqual(log.slice(2), ['DELETE /v1/orders', UNPROTECTED, 'The session has ended. Nothing was sent.']);
  });

  it('asks about a bad price before it cancels the stops, and not again', async () => {
    const { orders, log } = entry(() => true, { ...FILLS, status: 'new', filledQuantity: '10', averagePrice: '90.00' });
    await orders.close('ACME');
    assert.deepEqual(log.slice(1, 5), [
      'Confirm the order',
      'DELETE /v1/orders',
      'POST /v1/orders/preview',
      'POST /v1/order',
    ]);
  });

  it('reverses a long position with a short sale, and a short one with a buy', async () => {
    const { orders, bourse, account } = entry(() => true, FILLS);
    const place = mock.method(bourse, 'place', async () => ({ status: 'filled' }));
    await orders.reverse('ACME');
    account.position = () => ({ quantity: '-10' });
    await orders.reverse('ACME');
    await orders.close('ACME');
    assert.deepEqual(
      place.mock.calls.map(({ arguments: [order] }) => [order?.side, order?.quantity, order?.sellShort]),
      [
        ['sell', '20', true],
        ['buy', '20', undefined],
        ['buy', '10', undefined],
      ],
    );
  });

  it('keeps the stops of an account that may only reduce, unless it closes the position', async () => {
    const problem = { code: 'reduce-only', detail: 'Only reduce' };
    const { orders, log, account } = entry(() => false, { accepted: false, problem });
    account.position = () => ({ quantity: '-10' });
    await orders.reverse('ACME');
    await orders.close('ACME');
    assert.deepEqual(log, ['POST /v1/orders/preview', 'Only reduce', 'POST /v1/orders/preview', 'Confirm the order']);
  });
});
