import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { directionTo, isReached, type Alert } from '../../src/alerts/alert.ts';

const SESSION = { last: '100.00', high: '110.00', low: '90.00' };
const at = (price: string): Alert => ({ id: '', symbol: 'A', price, direction: directionTo(price, SESSION.last) });

describe('an alert', () => {
  it('fires when the last price reaches or passes it', () => {
    const firing = (price: string): string[] =>
      ['98.00', '99.00', '100.99', '101.00', '102.00'].filter((last) =>
        isReached(at(price), { ...SESSION, last }, SESSION),
      );

    assert.deepEqual(firing('101'), ['101.00', '102.00']);
    assert.deepEqual(firing('99.005'), ['98.00', '99.00']);
  });

  it('fires for a new high between two updates, but not for an earlier high', () => {
    assert.equal(isReached(at('111'), { ...SESSION, high: '112.00' }, SESSION), true);
    assert.equal(isReached(at('105'), SESSION, undefined), false);
  });
});
