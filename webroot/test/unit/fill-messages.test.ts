import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { AccountEvent, Execution, OpenOrder, Portfolio } from '../../../clients/typescript/src/bourse.ts';
import { FillMessages } from '../../src/account/fill-messages.ts';

/** An account that has bought 100 ACME, and since then sold some with a result. */
function portfolio(sequence: number, sold = 0, realisedProfit = '0.00'): Portfolio {
  const position = { symbol: 'ACME', asset: 'USD', boughtQuantity: '100', soldQuantity: String(sold), realisedProfit };
  return { sequence, positions: [{ ...position, quantity: String(100 - sold) }] } as unknown as Portfolio;
}

type Answer = Portfolio | Promise<Portfolio>;
const SLOW = new Promise<Portfolio>(() => undefined);

function trader() {
  const timers: (() => void)[] = [];
  const said: string[] = [];
  const answers: Answer[] = [];
  const messages: FillMessages = new FillMessages(
    {
      load: async () => answers.shift(),
      algorithm: (id) => (id === '7' ? 'TWAP' : undefined),
      notify: (text) => said.push(text),
    },
    {
      now: () => 0,
      after: (_, action) => {
        timers.push(action);
        return () => undefined;
      },
    },
  );
  messages.see(portfolio(1));
  const sell = (sequence: number, quantity: string, price: string, order: object = {}, more: object = {}): unknown =>
    messages.take(
      {
        event: 'executed',
        sequence,
        orderId: '1',
        symbol: 'ACME',
        side: 'sell',
        quantity,
        price,
        remainingQuantity: '0',
        ...more,
      } as AccountEvent,
      { orderType: 'limit', quantity: '100', ...order } as OpenOrder,
    );
  /** Lets all time pass, while the gateway gives these answers. */
  const hear = async (...portfolios: Answer[]): Promise<readonly string[]> => {
    answers.push(...portfolios);
    while (timers.length > 0) {
      timers.shift()?.();
      await setImmediate();
    }
    return said;
  };
  return { messages, sell, hear };
}

describe('the message of a fill', () => {
  it('tells a partial fill with its price, its result and the position', async () => {
    const { sell, hear } = trader();
    sell(2, '99', '101.00', {}, { remainingQuantity: '1' });
    assert.deepEqual(await hear(portfolio(2, 99, '99.00')), [
      'Sold 99 ACME at 101.00. Remaining: 1 of 100. Profit 99.00 USD. Position: long 1.',
    ]);
  });

  it('names a stop loss, and sums up its sweep', async () => {
    const { sell, hear } = trader();
    sell(2, '75', '98.00', { orderType: 'oco', triggered: true });
    sell(3, '25', '97.99', { orderType: 'oco', triggered: true });
    assert.deepEqual(await hear(portfolio(3, 100, '-200.25')), [
      'Stop loss: sold 100 ACME at 97.9975 on average. Loss 200.25 USD. Position closed.',
    ]);
  });

  it('includes the cancellation of the rest', async () => {
    const { messages, sell, hear } = trader();
    sell(2, '60', '100.00', {}, { remainingQuantity: '40' });
    assert.ok(messages.take({ event: 'cancelled', orderId: '1', reason: 'unfilled' } as AccountEvent, undefined));
    assert.match((await hear())[0] ?? '', /Cancelled: 40 of 100 \(insufficient liquidity\)\.$/);
  });

  it('has the right result if the positions arrive before the fill', async () => {
    const { messages, sell, hear } = trader();
    messages.see(portfolio(5, 10, '10.00'));
    sell(4, '10', '101.00', { parentId: '9' });
    assert.deepEqual(await hear(portfolio(6, 10, '10.00')), [
      'Take profit: sold 10 ACME at 101.00. Profit 10.00 USD. Position: long 90.',
    ]);
  });

  it('leaves a fill that the positions lack to the next message', async () => {
    const { sell, hear } = trader();
    sell(2, '10', '101.00', {}, { clientOrderId: 'r7.1.abc' });
    sell(3, '10', '102.00', {}, { clientOrderId: 'r7.2.abd' });
    assert.deepEqual(await hear(portfolio(2, 10, '10.00'), portfolio(3, 20, '30.00')), [
      'TWAP: sold 10 ACME at 101.00. Profit 10.00 USD. Position: long 90.',
      'TWAP: sold 10 ACME at 102.00. Profit 20.00 USD. Position: long 80.',
    ]);
  });

  it('does not wait for slow positions, and is completed when they arrive', async () => {
    const { sell, hear } = trader();
    sell(2, '10', '101.00');
    assert.deepEqual(await hear(SLOW, portfolio(2, 10, '10.00')), [
      'Sold 10 ACME at 101.00.',
      'Sold 10 ACME at 101.00. Profit 10.00 USD. Position: long 90.',
    ]);
  });

  it('is not completed after a newer fill, or after a change of the account', async () => {
    for (const hasNewerFill of [true, false]) {
      const { messages, sell, hear } = trader();
      let arrive: (answer: Portfolio) => void = () => assert.fail('nothing loads');
      sell(2, '10', '101.00');
      await hear(SLOW, new Promise((resolve) => (arrive = resolve)));
      void (hasNewerFill ? sell(3, '5', '102.00') : messages.see(undefined));

      arrive(portfolio(2, 10, '10.00'));
      await setImmediate();

      assert.doesNotMatch((await hear()).join(), /Position/);
    }
  });

  it('has no result that includes other trades', async () => {
    const { sell, hear } = trader();
    sell(2, '10', '101.00');
    assert.deepEqual(await hear(portfolio(3, 30, '70.00')), ['Sold 10 ACME at 101.00. Position: long 70.']);
  });

  it('is one line for fills in many instruments', async () => {
    const { sell, hear } = trader();
    [...'ABCDA'].forEach((symbol, index) => sell(2 + index, '1', '1', {}, { symbol }));
    assert.deepEqual(await hear(), ['5 fills in 4 instruments. See the Fills panel for details.']);
  });

  it('tells what was filled while the page was closed, and sums up too much', async () => {
    const { messages, hear } = trader();
    const fill = (side: string, price: string) => ({ symbol: 'ACME', side, price, quantity: '10' }) as Execution;
    const fills = [fill('buy', '99.00'), fill('sell', '101.00'), fill('sell', '102.00')];
    messages.tellMissed(fills, false, portfolio(3, 20));
    messages.tellMissed(fills, true, portfolio(3, 20));
    assert.deepEqual(await hear(), [
      'While you were away: Bought 10 ACME at 99.00. Sold 20 ACME at 101.50 on average. Position: long 80.',
      'While you were away: At least 3 fills in ACME. See the Fills panel for details.',
    ]);
  });

  it('names a liquidation, also on return and in a summary', async () => {
    const { messages, sell, hear } = trader();
    const fill = { symbol: 'ACME', side: 'sell', price: '80.00', quantity: '10' } as Execution;
    const fills = [fill, { ...fill, liquidation: true }];
    messages.tellMissed(fills, false, undefined);
    messages.tellMissed(fills, true, undefined);
    sell(2, '10', '80.00', { liquidation: true });
    assert.deepEqual(await hear(), [
      'While you were away: Sold 10 ACME at 80.00. Liquidation: sold 10 ACME at 80.00.',
      'While you were away: At least 2 fills in ACME. See the Fills panel for details. Your account was liquidated.',
      'Liquidation: sold 10 ACME at 80.00.',
    ]);
  });

  it('is not told to the next user', async () => {
    const { messages, sell, hear } = trader();
    sell(2, '10', '101.00');
    messages.see(undefined);
    assert.deepEqual(await hear(), []);
  });
});
