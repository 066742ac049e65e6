import assert from 'node:assert/strict';
import { afterEach, describe, it, mock } from 'node:test';
import { Bourse, Problem } from '../../../clients/typescript/src/bourse.ts';
import type { AccountStore } from '../../src/account/account-store.ts';
import { byKey, OrderEntry } from '../../src/account/order-entry.ts';

/** The dry run of an order that fills completely. */
const FILLS = {
  accepted: true,
  filledQuantity: '10',
  remainingQuantity: '0',
  cancelledQuantity: '0',
  value: '1000.00',
  fee: '0.00',
};
const UNPROTECTED = 'Your orders in ACME, including stops, were cancelled, but the new order was not confirmed.';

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
    ordersOf: (): object[] => [{}],
    orders: new Map(),
    algorithms: { of: () => [] },
  };
  const market = { price: '100.00', phase: 'continuous' };
  const orders = new OrderEntry(bourse, account as unknown as AccountStore, {
    ask: async ({ title }) => {
      log.push(title);
      return answer(bourse);
    },
    notify: (text) => log.push(text),
    marketPrice: () => market.price,
    marketFacts: () => ({ 'The phase': market.phase }),
  });
  return { orders, log, bourse, account, market };
}

function withoutDryRuns(log: readonly string[]): string[] {
  return log.filter((line) => !line.endsWith('preview'));
}

describe('order entry', () => {
  afterEach(() => mock.restoreAll());

  it('sends one click at once, unless the price is far from the market', async () => {
    const { orders, log } = entry(() => false);
    for (const price of ['100.00', '109.00']) {
      await orders.place({ symbol: 'ACME', side: 'buy', quantity: '1', price }, { confirm: false });
    }
    assert.deepEqual(log, ['POST /v1/order', 'The order to buy 1 ACME at 100.00 is open.', 'Confirm order']);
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
      ['POST /v1/order', 'Confirm order', 'DELETE /v1/orders', 'POST /v1/order', 'Confirm order'],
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
      'Modify order',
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
    assert.deepEqual(log, ['Modify order', 'POST /v1/orders/preview', 'Halted']);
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
    assert.deepEqual(withoutDryRuns(log).slice(0, 2), ['Confirm order', 'POST /v1/order']);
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
    assert.deepEqual(log, ['No response', 'POST /v1/order', 'The order to buy 1 ACME at 100.00 is open.']);
  });

  it('asks again if a fill before the cancellation turns the confirmed sale into a purchase', async () => {
    const answers = [true, false];
    const { orders, log, account } = entry(() => answers.shift() === true, FILLS);
    account.position = () => ({ quantity: log.includes('DELETE /v1/orders') ? '-40' : '10' });
    await orders.reverse('ACME');
    assert.deepEqual(withoutDryRuns(log).slice(1), ['DELETE /v1/orders', 'Confirm order', UNPROTECTED]);
  });

  it('sends nothing if the facts change while it asks', async () => {
    type Changed = ReturnType<typeof entry> & { readonly reply: object };
    const changes: Record<string, (changed: Changed) => unknown> = {
      'The position has changed. Nothing was sent.': ({ account }) => (account.position = () => ({ quantity: '4' })),
      'The market price has changed. Nothing was sent.': ({ market }) => (market.price = '101.01'),
      'The phase has changed. Nothing was sent.': ({ market }) => (market.phase = 'halted'),
      'The order book has changed. Nothing was sent.': ({ reply }) => Object.assign(reply, { averagePrice: '98.00' }),
      'Nothing was sent. No.': ({ reply }) => Object.assign(reply, { accepted: false, problem: { detail: 'No.' } }),
      'POST /v1/order': ({ market, account }) => {
        market.price = '100.99';
        return (account.position = () => ({ quantity: '11' }));
      },
    };
    for (const [result, change] of Object.entries(changes)) {
      const reply = { ...FILLS, filledQuantity: '10', averagePrice: '100.00' };
      const entered: ReturnType<typeof entry> = entry(() => Boolean(change({ ...entered, reply })), reply);
      await entered.orders.place({ symbol: 'ACME', side: 'sell', quantity: '10' });
      assert.deepEqual(withoutDryRuns(entered.log).slice(0, 2), ['Confirm order', result]);
    }
  });

  it('does not close the position of the next user', async () => {
    const { orders, log, bourse, account } = entry(() => true, FILLS);
    account.refresh = async () => void (log.includes('DELETE /v1/orders') && bourse.session.forget());
    await orders.close('ACME');
    assert.deepEqual(withoutDryRuns(log).slice(1), [
      'DELETE /v1/orders',
      UNPROTECTED,
      'The session has ended. Nothing was sent.',
    ]);
  });

  it('asks about a bad price before it cancels the stops, and not again', async () => {
    const { orders, log } = entry(() => true, { ...FILLS, status: 'new', filledQuantity: '10', averagePrice: '90.00' });
    await orders.close('ACME');
    assert.deepEqual(withoutDryRuns(log).slice(0, 3), ['Confirm order', 'DELETE /v1/orders', 'POST /v1/order']);
  });

  it('leaves the quantity of a closing to the exchange, and reverses by what that has closed', async () => {
    const { orders, bourse, account } = entry(() => true, FILLS);
    const place = mock.method(bourse, 'place', async () => ({ status: 'filled', filledQuantity: '7' }));
    await orders.reverse('ACME');
    account.position = () => ({ quantity: '-10' });
    await orders.reverse('ACME');
    await Promise.all([orders.close('ACME'), orders.close('ACME')]);
    assert.deepEqual(
      place.mock.calls.map(({ arguments: [{ symbol, clientOrderId, ...order } = {}] }) => order),
      [
        { side: 'sell', closePosition: true },
        { side: 'sell', quantity: '7', sellShort: true },
        { side: 'buy', closePosition: true },
        { side: 'buy', quantity: '7' },
        { side: 'buy', closePosition: true },
      ],
    );
  });

  it('opens nothing if the position is not closed at once', async () => {
    const { orders, log } = entry(() => true, { ...FILLS, status: 'new' });
    await orders.reverse('ACME');
    assert.equal(log.filter((line) => line === 'POST /v1/order').length, 1);
    assert.equal(log.at(-1), 'The position in ACME was not reversed. It could not be closed immediately.');
  });

  it('keeps the stops of an account with a margin call, unless it closes the position', async () => {
    const problem = { code: 'insufficient-margin', detail: 'No margin' };
    const { orders, log, account } = entry(() => false, { accepted: false, problem });
    Object.assign(account, { details: { margin: { state: 'margin-call' } } });
    account.position = () => ({ quantity: '-10' });
    await orders.reverse('ACME');
    await orders.close('ACME');
    assert.deepEqual(log, ['POST /v1/orders/preview', 'No margin', 'POST /v1/orders/preview', 'Confirm order']);
  });
});
