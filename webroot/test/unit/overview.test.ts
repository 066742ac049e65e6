import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { stepsOf, type Listed } from '../../src/admin/instruments/listing.ts';
import { healthOf, queueOf } from '../../src/admin/overview/figures.ts';

describe('the overview', () => {
  it('adds the transfers of each asset exactly, and knows the oldest', () => {
    const waiting = { type: 'deposit', status: 'requested', count: 1 } as const;
    const queue = queueOf([
      { ...waiting, asset: 'USD', amount: '0.10', oldestTime: 7 },
      { ...waiting, asset: 'ACME', amount: '5', oldestTime: 3 },
      { ...waiting, asset: 'USD', amount: '0.20', oldestTime: 9 },
    ]);
    assert.deepEqual(queue, {
      count: 3,
      oldestTime: 3,
      sums: [
        ['USD', '0.30'],
        ['ACME', '5'],
      ],
    });
  });

  it('names the worst fault of the system', () => {
    const down = { processes: [], servers: [{ name: 'Redis', up: false, reason: '' }], safe: true };
    assert.equal(healthOf({ ...down, exchange: [] }).text, 'The exchange leader is not responding');
    assert.match(healthOf({ ...down, exchange: [] }, false).text, /is down/);
    assert.deepEqual(healthOf({ ...down, exchange: [{ process: 'a', leader: true, sequence: 1 }] }), {
      text: 'Redis is down',
      isGood: false,
    });
  });
});

describe('a listing', () => {
  const values = { symbol: 'TULIP', quote: 'USD', lotSize: '0.010', maxPosition: '500', phase: 'continuous' };
  const left = (listed: Listed): readonly string[] =>
    stepsOf(values, listed).flatMap(({ kind, isDone }) => (isDone ? [] : kind));

  it('adds the currency of a new market, and an asset with the decimals of the lot', () => {
    const bodies = stepsOf({ ...values, quoteDecimals: '2' }, { assets: [] }).map(({ body }) => body);
    assert.deepEqual(bodies.slice(0, 2), [
      { symbol: 'USD', decimals: 2 },
      { symbol: 'TULIP', decimals: 2 },
    ]);
  });

  it('has only the steps left that the exchange has not seen', () => {
    const listed = { assets: ['TULIP'], instrument: { phase: 'closed' } } as const;
    assert.deepEqual(left({ assets: ['TULIP'] }), ['instrument', 'limits', 'phase']);
    assert.deepEqual(left({ ...listed, limits: { maxPosition: '400.00' } }), ['limits', 'phase']);
    assert.deepEqual(left({ ...listed, limits: { maxPosition: '500.00' } }), ['phase']);
  });
});
