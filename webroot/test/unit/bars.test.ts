import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { marksOf, MAX_TEXTS } from '../../src/chart/markers.ts';
import { BarSeries } from '../../src/frame/bars.ts';
import { SignalLog } from '../../src/frame/signals.ts';
import type { BarTuple, SignalPart } from '../../src/frame/wire.ts';

function bar(start: number, close = 10): BarTuple {
  return [start, 10, 12, 8, close, 100, 3];
}

function signal(time: number, name: string, sequence: number, symbol = 'AAA'): SignalPart {
  return {
    sequence,
    time,
    symbol,
    engine: 'range',
    version: 1,
    class: name,
    price: 100,
    priceDecimals: 2,
  };
}

describe('bars', () => {
  it('are all drawn when the first ones arrive', () => {
    const series = new BarSeries();
    assert.deepEqual(series.merge([bar(60), bar(120)]), { kind: 'all' });
    assert.deepEqual(series.all(), [bar(60), bar(120)]);
  });

  it('replace bars with the same start, and only changed bars are drawn', () => {
    const series = new BarSeries();
    series.merge([bar(60), bar(120), bar(180)]);

    const change = series.merge([bar(180, 11), bar(60, 9), bar(240)]);

    assert.deepEqual(change, { kind: 'some', indexes: [0, 2, 3] });
    assert.deepEqual(series.all(), [bar(60, 9), bar(120), bar(180, 11), bar(240)]);
  });

  it('are inserted in order', () => {
    const series = new BarSeries();
    series.merge([bar(60), bar(240)]);

    assert.deepEqual(series.merge([bar(180), bar(0), bar(120)]), { kind: 'all' });

    assert.deepEqual(
      series.all().map(([start]) => start),
      [0, 60, 120, 180, 240],
    );
  });
});

describe('signals', () => {
  it('are stored oldest first, without duplicates and up to a limit', () => {
    const log = new SignalLog(3);
    log.add([signal(1, 'NEW_HIGH', 1), signal(2, 'INSIDE', 2)]);

    const added = log.add([signal(2, 'INSIDE', 2), signal(3, 'NEW_LOW', 3), signal(4, 'INSIDE', 4)], 5);

    assert.equal(added, 2);
    assert.deepEqual(
      log.all().map(({ sequence }) => sequence),
      [2, 3, 4],
    );
    assert.deepEqual([log.taken, log.skipped], [4, 5]);
  });

  it('are ordered by time if they arrive late', () => {
    const log = new SignalLog();
    log.add([signal(5, 'NEW_HIGH', 5)]);
    log.add([signal(1, 'NEW_HIGH', 1), signal(3, 'INSIDE', 3)]);
    assert.deepEqual(
      log.all().map(({ time }) => time),
      [1, 3, 5],
    );
  });
});

describe('marks on the chart', () => {
  const bars = [bar(60), bar(120), bar(180)];

  it('are at the bar of the signal, one for each direction', () => {
    const signals = [
      signal(59, 'NEW_HIGH', 1),
      signal(60, 'NEW_HIGH', 2),
      signal(119, 'NEW_HIGH', 3),
      signal(120, 'NEW_LOW', 4),
      signal(999, 'INSIDE', 5),
    ];
    assert.deepEqual(marksOf(signals, bars), [
      { start: 60, direction: 'up', text: 'New high ×2' },
      { start: 120, direction: 'down', text: 'New low' },
      { start: 180, direction: 'flat', text: 'Inside' },
    ]);
  });

  it('show the number of signals if their classes differ', () => {
    const signals = [signal(60, 'NEW_HIGH', 1), signal(61, 'ABOVE', 2), signal(62, 'NEW_HIGH', 3)];
    assert.deepEqual(marksOf(signals, bars), [{ start: 60, direction: 'up', text: '3 up' }]);
  });

  it('have no text if there are too many', () => {
    const many = Array.from({ length: MAX_TEXTS + 1 }, (_, index) => bar(index * 60));
    const marks = marksOf(
      many.map(([start], index) => signal(start, 'NEW_LOW', index)),
      many,
    );
    assert.deepEqual(new Set(marks.map((mark) => mark.text)), new Set(['']));
  });

  it('do not exist without bars', () => {
    assert.deepEqual(marksOf([signal(1, 'NEW_HIGH', 1)], []), []);
  });
});
