import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { AccountEvent, OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { describeAdjustment } from '../../src/account/order-text.ts';
import { inPresentTerms, presentPrice, termsText, type Action } from '../../src/actions/terms.ts';
import { MarketRecord } from '../../src/market/market-record.ts';

function action(second: number, terms: Partial<Action>): Action {
  const when = { exDate: '', updateTime: second * 1_000_000, sequence: second };
  return { id: String(second), symbol: 'APEX', type: 'split', status: 'applied', ...when, ...terms };
}

const ACTIONS = [
  action(4, { type: 'symbol-change', oldSymbol: 'ACME', newSymbol: 'APEX' }),
  action(3, { type: 'dividend', amount: '0.25', asset: 'USD' }),
  action(2, { newShares: 3, oldShares: 2 }),
  action(1, { newShares: 2, oldShares: 1 }),
];

describe('corporate actions', () => {
  it('convert a price by the splits after its time', () => {
    const prices = [0, 1_000, 2_000].map((time) => presentPrice(ACTIONS, 'APEX', time, '10.00'));
    assert.deepEqual(prices, ['3.333333', '6.666667', '10.00']);
    assert.equal(presentPrice(ACTIONS, 'OTHER', 0, '10.00'), '10.00');
  });

  it('give an alert its new symbol and price only once', () => {
    const follow = (all: readonly { symbol: string; price: string }[]) =>
      inPresentTerms(ACTIONS, all, (alert, convert) => ({ ...alert, price: convert(alert.price) }));
    const after = follow([{ symbol: 'ACME', price: '90' }]);
    assert.deepEqual(after, [{ symbol: 'APEX', price: '30', pricedAt: 4_000 }]);
    assert.equal(follow(after), after);
  });

  it('convert the last price until the next trade, and leave the trades as they were', () => {
    const market = new MarketRecord('APEX');
    market.addTrades([{ id: '1', time: 1_500_000, price: '10.00', quantity: '1' }]);
    market.actions = ACTIONS;
    assert.deepEqual([market.last, market.trades[0]?.price], [666, 1_000]);
    market.addTrades([{ id: '2', time: 2_000_001, price: '6.70', quantity: '1' }]);
    assert.equal(market.last, 670);
  });

  it('convert the last price by the sequence if trade and split have the same time, as in a paused sandbox', () => {
    const market = new MarketRecord('APEX');
    market.actions = [action(5, { newShares: 2, oldShares: 1 })];
    market.addTrades([{ id: '1', sequence: 4, time: 5_000_000, price: '10.00', quantity: '1' }]);
    assert.equal(market.last, 500);
    market.amendTrade('1', { price: '12.00', quantity: '1' });
    assert.equal(market.last, 600);
    market.addTrades([{ id: '2', sequence: 6, time: 5_000_000, price: '5.10', quantity: '1' }]);
    assert.equal(market.last, 510);
  });

  it('have their terms in words', () => {
    assert.deepEqual(ACTIONS.map(termsText), ['ACME becomes APEX', '0.25 USD per share', '3 for 2', '2 for 1']);
  });

  it('tell the trader what has become of an order', () => {
    const order = { side: 'buy', symbol: 'ACME', remainingQuantity: '5' } as OpenOrder;
    const replaced = { event: 'replaced', remainingQuantity: '10', price: '4.99' } as AccountEvent;
    assert.equal(describeAdjustment(replaced, order), undefined);
    assert.equal(
      describeAdjustment({ ...replaced, corporateAction: '7', reason: 'split' }, order),
      'A split adjusted the order to buy 5 ACME. New quantity: 10, limit 4.99.',
    );
  });
});
