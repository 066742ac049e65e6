/* The numbers are those of the rule book, less the room of 1 % for the last price. */
import assert from 'node:assert/strict';
import { afterEach, describe, it } from 'node:test';
import type { Account, Instrument, Margin, OpenOrder, Position } from '../../../clients/typescript/src/bourse.ts';
import { coverable } from '../../src/account/exits.ts';
import { hasCredit, marginAlarm } from '../../src/account/margin.ts';
import { factsOf, type DryRun } from '../../src/account/order-review.ts';
import { decimal, text } from '../../src/format/decimal.ts';
import { offered } from '../../src/offered.ts';
import { borrowable, highestThatFits, spendable } from '../../src/ticket/credit.ts';

const MARGIN: Margin = {
  asset: 'USD',
  creditLimit: '5000.00',
  borrowed: '0.00',
  equity: '1000.00',
  initialMargin: '0.00',
  maintenanceMargin: '0.00',
  buyingPower: '1000.00',
  state: 'normal',
};
const TERMS = {
  initialBps: 5_000,
  maintenanceBps: 2_500,
  shortInitialBps: 5_000,
  shortMaintenanceBps: 3_000,
  minimumPerShare: '2.50',
  borrowable: '1000',
};

function sam(margin: Partial<Margin> = {}, available = '1000.00'): Account {
  return { balances: [{ asset: 'USD', available }], margin: { ...MARGIN, ...margin } } as unknown as Account;
}

function acme(terms: object = {}, markPrice = '20.00'): Instrument {
  const margin = { ...TERMS, ...terms, markPrice };
  return { symbol: 'ACME', base: 'ACME', quote: 'USD', lotSize: '1', margin };
}

const at = (order: string, last = order) => ({ order: decimal(order), last: decimal(last) });

describe('the money that a buy can spend', () => {
  const money = (account: Account, instrument = acme(), owed = '0'): number =>
    Number(text(spendable(account, instrument, at('20.00'), decimal(owed))));

  it('is the cash, unless the account has credit in the currency and the stock secures a loan', () => {
    assert.equal(money({ balances: sam().balances } as Account), 1_000);
    assert.equal(money(sam({ asset: 'EUR' })), 1_000);
    assert.equal(money(sam(), acme({ initialBps: 10_000 })), 1_000);
    assert.equal(money(sam()), 99 * 20);
  });

  it('counts the credit limit, and no price above the mark price', () => {
    assert.equal(money(sam({ creditLimit: '300.00' })), 1_300);
    assert.equal(money(sam(), acme({}, '10.00')), 66 * 20);
  });

  it('is not the proceeds of a short sale, except to buy it back', () => {
    const short = sam({ borrowed: '2000.00', buyingPower: '0.00' }, '3000.00');
    const orders = [
      { side: 'buy', remainingQuantity: '30' },
      { side: 'buy', remainingQuantity: '100', reduceOnly: true },
    ] as OpenOrder[];
    assert.equal(money(short), 0);
    assert.equal(money(short, acme(), text(coverable({ quantity: '-100' } as Position, orders))), 70 * 20);
  });
});

describe('the shares that a short sale can borrow', () => {
  const shares = (account: Account, instrument = acme(), prices = at('20.00')): string =>
    text(borrowable(account, instrument, prices));

  it('need their margin, and what the limit loses against their value', () => {
    assert.equal(shares(sam(), acme(), at('20.20', '20.00')), '99');
    assert.equal(shares(sam(), acme(), at('15.00', '19.00')), '66');
    assert.equal(shares(sam(), acme(), at('30.00', '20.00')), '66');
    assert.equal(shares(sam({ buyingPower: '0.00' })), '0');
  });

  it('have a minimum if they are cheap, and count at the highest of their prices', () => {
    assert.equal(shares(sam(), acme({}, '0.01'), at('0.02', '0.01')), '400');
    assert.equal(shares(sam(), acme({}, '8.00'), at('8.00', '7.00')), '200');
    assert.equal(shares(sam(), acme(), at('0.01')), '33');
  });

  it('fit into the credit limit and the lending pool', () => {
    assert.equal(shares(sam({ borrowed: '4500.00' })), '24');
    assert.equal(shares(sam(), acme({ borrowable: '7' })), '7');
  });
});

describe('a margin account', () => {
  it('gets the largest size that the exchange takes, if the estimate is too high', async () => {
    const sizes = [100, 99, 37, 1, 0].map((most) => highestThatFits(100, async (percent) => percent <= most));
    assert.deepEqual(await Promise.all(sizes), [100, 99, 37, 1, 0]);
  });

  it('sees what a buy borrows before it is sent', () => {
    const run = {
      remainingQuantity: '100',
      filledQuantity: '0',
      value: '0.00',
      held: '2000.00',
      margin: '1000.00',
    } as DryRun;
    assert.deepEqual(factsOf({ symbol: 'ACME', side: 'buy', price: '20.00' }, acme(), run, sam()).slice(0, 2), [
      ['Margin used', '1,000.00 USD'],
      ['On margin', '1,000.00 USD'],
    ]);
  });

  const real = offered.value;
  afterEach(() => offered.set(real));

  it('has no credit in a real market, and is warned only of an outstanding loan', () => {
    assert.equal(hasCredit(sam()), false);
    assert.equal(marginAlarm({ ...MARGIN, state: 'liquidation' }), undefined);
    for (const state of ['normal', 'liquidation'] as const) {
      assert.equal(marginAlarm({ ...MARGIN, borrowed: '1.00', state })?.title, 'Loan outstanding');
    }
  });

  it('is told what to deposit, unless the last prices show no gap', () => {
    offered.set({ ...real, simulated: true });
    const called = { ...MARGIN, equity: '500.00', maintenanceMargin: '750.00', state: 'margin-call' } as const;
    assert.equal(marginAlarm(MARGIN), undefined);
    assert.match(marginAlarm(called)?.text ?? '', /^Deposit at least 250.00 USD or/);
    assert.match(marginAlarm({ ...MARGIN, state: 'liquidation' })?.text ?? '', /Deposit funds to stop the liquidation/);
  });
});
