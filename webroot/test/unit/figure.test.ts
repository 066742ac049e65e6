import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { OpenOrder } from '../../../clients/typescript/src/bourse.ts';
import { placeOf, snap, timeAt } from '../../src/chart/axes.ts';
import { figuresOfOrder, spread } from '../../src/chart/figure.ts';
import type { BarTuple } from '../../src/frame/wire.ts';

describe('lines on the chart', () => {
  it('keep their time in gaps and beyond the bars', () => {
    const bars = [100, 110, 150].map((start): BarTuple => [start, 1, 1, 1, 1, 1, 1]);
    const [times, places] = [
      [80, 100, 130, 170],
      [-2, 0, 1.5, 4],
    ];

    assert.deepEqual(
      times.map((time) => placeOf(bars, time)),
      places,
    );
    assert.deepEqual(
      places.map((place) => timeAt(bars, place)),
      times,
    );
  });

  it('end up on an exact multiple of the tick', () => {
    assert.deepEqual([snap(0.1 + 0.2, '0.01'), snap(1234.574, '0.05'), snap(-13, '5')], ['0.30', '1234.55', '-15']);
  });

  it('change the limit or the stop of their order', () => {
    const order = {
      id: '7',
      orderType: 'oco',
      side: 'sell',
      remainingQuantity: '5',
      price: '110',
      stopPrice: '90',
    } as OpenOrder;
    const changes: unknown[] = [];
    const commands = { replace: async (_id: string, change: object) => changes.push(change), cancel: () => {} };

    figuresOfOrder(order, commands).forEach((figure) => figure.move?.({ price: '99' }, 0));

    assert.deepEqual(changes, [{ price: '99' }, { stopPrice: '99' }]);
    assert.deepEqual(
      figuresOfOrder({ ...order, triggered: true }, commands).map(({ label }) => label),
      ['Sell 5'],
    );
  });

  it('take the limit of a stop-limit order along with its stop', () => {
    const order = {
      id: '7',
      orderType: 'stop-limit',
      side: 'buy',
      remainingQuantity: '5',
      price: '64.18',
      stopPrice: '64.12',
    } as OpenOrder;
    const changes: unknown[] = [];
    const commands = { replace: async (_id: string, change: object) => changes.push(change), cancel: () => {} };

    figuresOfOrder(order, commands)[1]?.move?.({ price: '64.62' }, 0);

    assert.deepEqual(changes, [{ stopPrice: '64.62', price: '64.68' }]);
  });

  it('have tags that stay in the pane and do not cover each other', () => {
    assert.deepEqual(spread([500, 40, 41, -30, 400], 10, 0, 100), [100, 40, 50, 0, 90]);
  });
});
