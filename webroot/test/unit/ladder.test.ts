import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { curveOf, levelNear, type DepthCurve } from '../../src/depth/depth-curve.ts';
import { changeOf, marksOf } from '../../src/ladder/own-orders.ts';
import { PriceAxis } from '../../src/ladder/price-axis.ts';
import type { Level, Print } from '../../src/market/instrument-market.ts';
import { Tape } from '../../src/tape/tape.ts';

const SCALE = { price: 2, size: 0 };
const levels = (...prices: number[]): Level[] => prices.map((price) => [price, 10, 1]);

describe('the price axis', () => {
  it('has the spread in its middle, or else the last price', () => {
    const book = { bids: levels(98), asks: levels(102), tick: 1, last: 90 };
    assert.equal(PriceAxis.around(book, 11, 0)?.priceOf(5), 100);
    assert.equal(PriceAxis.around({ ...book, bids: [], asks: [] }, 11, 0)?.priceOf(5), 90);
  });

  it('takes the usual gap between levels as its step, unless the user chooses one', () => {
    const book = { bids: levels(95, 90, 89, 80), asks: levels(105, 110, 115, 120), tick: 1, last: 100 };
    assert.deepEqual([PriceAxis.around(book, 11, 0)?.step, PriceAxis.around(book, 11, 2)?.step], [5, 2]);
  });

  it('never shows a size at a better price than it has', () => {
    const axis = new PriceAxis(110, 5);
    assert.deepEqual(Object.fromEntries(axis.sizes(levels(99, 95, 94), 'buy', false)), { 3: 20, 4: 10 });
    assert.deepEqual(Object.fromEntries(axis.sizes(levels(101, 105, 106), 'sell', true)), { 1: 20, 0: 30 });
  });
});

describe('an own order that is moved to 9.50', () => {
  const moved = (fields: Partial<OpenOrder>): unknown =>
    marksOf([{ remainingQuantity: '5', ...fields } as OpenOrder], SCALE).map((mark) => changeOf(mark, 950, SCALE));
  const stop = { orderType: 'stop-limit', stopPrice: '9.00', price: '8.90' } as const;

  it('keeps the distance between its stop and its limit', () => {
    assert.deepEqual(moved(stop), [{ stopPrice: '9.50', price: '9.40' }]);
  });

  it('has only a limit after its stop was reached', () => {
    assert.deepEqual(moved({ ...stop, triggered: true }), [{ price: '9.50' }]);
  });

  it('changes one leg of a one-cancels-other order', () => {
    assert.deepEqual(moved({ ...stop, orderType: 'oco', price: '11.00' }), [{ price: '9.50' }, { stopPrice: '9.50' }]);
  });
});

describe('the depth curve', () => {
  const curve = curveOf(levels(99, 98, 1), levels(101, 102), 1) as DepthCurve;

  it('leaves out an order that is far from all others', () => {
    assert.deepEqual([curve.low, curve.high, curve.most], [97, 103, 20]);
  });

  it('steps from level to level across the spread, up to the last one', () => {
    assert.deepEqual([levelNear(curve, 99, 1)?.[0], levelNear(curve, 102, 1)?.[0]], [101, 102]);
  });
});

describe('time and sales', () => {
  const prints = (...sizes: number[]): Print[] =>
    sizes.map((size) => ({ id: '', time: 0, price: 1, size, aggressor: 'buy' }));

  it('stands still after scrolling, until the instrument changes', () => {
    const tape = new Tape();
    tape.update({ symbol: 'A', scale: SCALE, trades: prints(3, 2, 1) }, []);
    tape.scroll(5);
    tape.update({ symbol: 'A', scale: SCALE, trades: prints(4, 3, 2, 1) }, prints(4));
    assert.deepEqual([tape.page(2), tape.waiting], [prints(2, 1), 1]);
    tape.update({ symbol: 'B', scale: SCALE, trades: prints(9) }, []);
    assert.deepEqual([tape.page(2), tape.isPaused], [prints(9), false]);
  });
});
