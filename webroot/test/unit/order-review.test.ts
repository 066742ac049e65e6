import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { NewOrder } from '../../../clients/typescript/src/bourse.ts';
import { withFees } from '../../src/account/fees.ts';
import { factsOf, warningsOf, type DryRun } from '../../src/account/order-review.ts';
import { describeOrder } from '../../src/account/order-text.ts';

const AERO = { symbol: 'AERO01', base: 'AERO01', quote: 'USD', tickSize: '0.01', lotSize: '1', takerFeeBps: 10 };
const BUY: NewOrder = { symbol: 'AERO01', side: 'buy', quantity: '10' };
const SELL: NewOrder = { ...BUY, side: 'sell' };
const RESTS: DryRun = {
  accepted: true,
  quantity: '10',
  filledQuantity: '0',
  remainingQuantity: '10',
  cancelledQuantity: '0',
  fills: [],
  value: '0.00',
  fee: '0.00',
  total: '0.00',
  held: '0.00',
};
const TRADES: DryRun = {
  ...RESTS,
  filledQuantity: '4',
  remainingQuantity: '0',
  cancelledQuantity: '6',
  averagePrice: '95.00',
  value: '380.00',
  fee: '0.38',
};

describe('the review of an order', () => {
  const warnings = (order: NewOrder, run?: DryRun): string => warningsOf(order, '100.00', run).join(' ');

  it('warns of a limit far from the market, and sooner if it does harm', () => {
    assert.equal(warnings({ ...BUY, price: '200' }), 'The limit price is 100.0 % above the market price of 100.00.');
    assert.equal(warnings({ ...SELL, price: '96' }), 'The limit price is 4.0 % below the market price of 100.00.');
    assert.equal(warnings({ ...BUY, price: '10' }), 'The limit price is 90.0 % below the market price of 100.00.');
    assert.equal(warnings({ ...BUY, price: '96' }), '');
    assert.equal(warnings({ ...BUY, price: '101' }), '');
  });

  it('compares the limit of a stop order with its stop, and the stop with the market', () => {
    assert.equal(warnings({ ...SELL, orderType: 'stop-limit', stopPrice: '90', price: '89' }), '');
    assert.match(
      warnings({ ...SELL, orderType: 'stop-limit', stopPrice: '90', price: '91' }),
      /^The limit price is above the stop/,
    );
    assert.equal(
      warnings({ ...SELL, orderType: 'stop', stopPrice: '101' }),
      'The market price of 100.00 has already reached the stop price.',
    );
  });

  it('shows price and proceeds of a market order, and warns of a thin book', () => {
    assert.deepEqual(Object.fromEntries(factsOf(SELL, AERO, TRADES)), {
      'Immediate fill': '4 at 95.00',
      Fee: '0.38 USD',
      Proceeds: '379.62 USD',
    });
    assert.match(warnings(SELL, TRADES), /^The expected price is 5.0 % below .* Only 4 of 10 can be filled now/);
  });

  it('shows the risk of a bracket with the fees of both trades', () => {
    const bracket = { ...BUY, price: '100', takeProfitPrice: '110', stopLossPrice: '95' };
    assert.deepEqual(Object.fromEntries(factsOf(bracket, AERO, RESTS)), {
      'Max. fee': '1.00 USD',
      Cost: '1,001.00 USD',
      'P&L at take profit': '97.90 USD',
      'P&L at stop loss': '−51.95 USD',
      'Reward/risk': '1.9 : 1',
    });
  });

  it('shows the risk of a short sale with the right signs', () => {
    const bracket = { ...SELL, sellShort: true, price: '100', takeProfitPrice: '90', stopLossPrice: '105' };
    const facts = Object.fromEntries(factsOf(bracket, AERO, RESTS));
    assert.deepEqual([facts['P&L at take profit'], facts['P&L at stop loss']], ['98.10 USD', '−52.05 USD']);
    assert.match(warnings({ ...SELL, stopLossPrice: '94' }, TRADES), /may be bought back immediately/);
    assert.doesNotMatch(warnings({ ...SELL, stopLossPrice: '101', takeProfitPrice: '94' }, TRADES), /bracket/);
  });

  it('counts the schedule of the account, with its fractions and its minimum', () => {
    const feeOf = (schedule: object): unknown =>
      Object.fromEntries(
        factsOf({ ...BUY, price: '25.10' }, withFees(AERO, schedule), { ...RESTS, remainingQuantity: '10' }),
      )['Max. fee'];
    assert.equal(feeOf({ makerFeeBps: -0.25, takerFeeBps: 1.75 }), '0.05 USD');
    assert.equal(feeOf({ takerFeeBps: 1.75, minimumFee: '1.00', minimumAsset: 'USD' }), '1.00 USD');
    assert.equal(feeOf({ takerFeeBps: 1.75, minimumFee: '1.00', minimumAsset: 'EUR' }), '0.05 USD');
  });

  it('warns of a bracket that would end at once', () => {
    assert.match(warnings({ ...BUY, stopLossPrice: '96' }, TRADES), /outside the bracket/);
    assert.doesNotMatch(warnings({ ...BUY, stopLossPrice: '94', takeProfitPrice: '96' }, TRADES), /bracket/);
  });

  it('is exact beyond the digits of a float', () => {
    const facts = factsOf(
      { ...BUY, price: '25.10' },
      { ...AERO, takerFeeBps: 0 },
      { ...RESTS, remainingQuantity: '900719925474099.3' },
    );
    assert.deepEqual(facts.at(-1), ['Cost', '22,608,070,129,399,892.43 USD']);
  });

  it('says all that the order asks for', () => {
    assert.equal(
      describeOrder({ ...BUY, price: '25.10', timeInForce: 'gtc', postOnly: true }, 'USD'),
      'Buy 10 AERO01 at 25.10 or better, good till cancelled, post-only.',
    );
    assert.equal(
      describeOrder({ ...SELL, orderType: 'oco', price: '30', stopPrice: '24.50' }, 'USD'),
      'Sell 10 AERO01 at 30 or better, or at market when the price reaches 24.50.',
    );
  });
});
