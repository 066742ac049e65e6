import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Action } from '../../src/actions/terms.ts';
import { faultOfName, moved, withPresentSymbols } from '../../src/watchlist/named-list.ts';
import { minutesFor, sparkline } from '../../src/watchlist/sparkline.ts';

const banks = { id: '1', name: 'Banks', symbols: ['A', 'B', 'C'] };

describe('an own watchlist', () => {
  it('moves a symbol, but not beyond an end', () => {
    const after = (symbol: string, places: number): string => moved(banks.symbols, symbol, places).join('');
    assert.deepEqual([after('A', 1), after('C', -1), after('A', -1), after('C', 1)], ['BAC', 'ACB', 'ABC', 'ABC']);
  });

  it('has a name of its own', () => {
    assert.equal(faultOfName('banks', [banks]), 'You already have a list named banks.');
    assert.equal(faultOfName('Oil', [banks]), undefined);
  });

  it('keeps an instrument with a new symbol in its place, and once', () => {
    const [renamed] = withPresentSymbols([{ oldSymbol: 'A', symbol: 'C' } as Action], [banks]);
    assert.deepEqual(renamed?.symbols, ['C', 'B']);
  });
});

describe('a sparkline', () => {
  it('has room for the level from which the change counts', () => {
    assert.deepEqual(sparkline([11, 12, 11.5], 10), { line: 'M0 50 50 0 100 25', level: 'M0 100H100' });
  });

  it('is flat for one price, and absent for none', () => {
    assert.deepEqual(sparkline([5, 5], Number.NaN), { line: 'M0 50 100 50', level: '' });
    assert.deepEqual(sparkline([], 5), { line: '', level: '' });
  });

  it('takes longer candles as the day goes on', () => {
    const ofHours = (hours: number): number => minutesFor(hours * 3_600_000);
    assert.deepEqual([1, 6.5, 24].map(ofHours), [1, 5, 30]);
  });
});
