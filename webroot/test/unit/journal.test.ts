import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { formatDuration } from '../../src/format/duration.ts';
import { formatWinRate, gridOf } from '../../src/journal/journal.ts';

describe('the journal', () => {
  it('says how long a position was held in its two largest units', () => {
    const seconds = [0.2, 59, 61, 3_600, 7_530, 90_000];

    assert.deepEqual(
      seconds.map((held) => formatDuration(held * 1_000)),
      ['< 1 s', '59 s', '1 min 1 s', '1 h', '2 h 5 min', '1 d 1 h'],
    );
  });

  it('has no win rate before the first round trip', () => {
    assert.equal(formatWinRate({ wins: 0, roundTrips: 0 }), '–');
    assert.equal(formatWinRate({ wins: 2, roundTrips: 3 }), '67%');
  });

  it('draws the lines of its axis at round values', () => {
    assert.deepEqual(gridOf(-12, 47, 4), { values: [0, 20, 40], decimals: 0 });
    assert.deepEqual(gridOf(-1, 1, 4), { values: [-1, -0.5, 0, 0.5, 1], decimals: 1 });
  });
});
