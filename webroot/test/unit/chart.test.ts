import assert from 'node:assert/strict';
import { afterEach, describe, it } from 'node:test';
import { linesOf } from '../../src/chart/lines.ts';
import { fittingPeriod } from '../../src/chart/span.ts';
import { axisText, barTime, weightOf } from '../../src/chart/time-axis.ts';
import { SessionVwap, type PeriodSource } from '../../src/chart/vwap.ts';
import { parsePeriod } from '../../src/frame/period.ts';
import type { BarTuple } from '../../src/frame/wire.ts';

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];

describe('the chart', () => {
  it('writes a period as the server does', () => {
    const texts = ['60m', '90s', '24h', '3mo', '500t', '2.5v', 'session'];
    assert.deepEqual(texts.map(parsePeriod), ['1h', ...texts.slice(1)]);
    assert.deepEqual(['', '0m', '1.5h', '5x'].filter(parsePeriod), []);
  });

  it('shows a span in the shortest period that fits it and reaches back to it', () => {
    const period = (age: number, length: number): string => fittingPeriod({ from: -age, to: length - age }, 0);
    assert.deepEqual(
      [
        period(MINUTE, 20_000),
        period(MINUTE, 0),
        period(HOUR, 20_000),
        period(DAY, 6 * HOUR),
        period(60 * DAY, MINUTE),
        period(900 * DAY, 800 * DAY),
      ],
      ['1s', '1m', '1m', '5m', '15m', '1w'],
    );
  });

  it('draws prices over the candles and other indicators in panes', () => {
    const lines = linesOf([
      { name: 'aroon:25', unit: 'percent', columns: ['aroon_up_25', 'aroon_down_25'] },
      { name: 'sma:20', unit: 'price', columns: ['sma_20'] },
      { name: 'obv', unit: 'volume', columns: ['obv'] },
    ]);
    assert.deepEqual(
      lines.map(({ pane }) => pane),
      [1, 1, 0, 2],
    );
  });
});

describe('the time axis', () => {
  const zone = process.env['TZ'];
  afterEach(() => (zone === undefined ? delete process.env['TZ'] : (process.env['TZ'] = zone)));

  /** The labels of bars after a time, with their weights. */
  function labels(timeZone: string, first: string, step: number, count: number, isDate = false): string[] {
    process.env['TZ'] = timeZone;
    return Array.from({ length: count }, (_, index) => {
      const time = Date.parse(first) + index * step;
      const weight = weightOf(time, time - step, isDate);
      return `${axisText(time, weight, isDate)} ${weight}`;
    });
  }

  it('begins days and hours by the clock of the user, also in a zone of half hours', () => {
    assert.deepEqual(labels('Asia/Kolkata', '2026-11-20T18:00Z', HOUR / 2, 4), [
      '23:30 22',
      'Nov 21 50',
      '00:30 22',
      '01:00 30',
    ]);
  });

  it('has an hour twice when daylight saving ends, and lacks one when it begins', () => {
    assert.deepEqual(labels('Europe/Berlin', '2026-10-25T00:00Z', HOUR, 3), ['02:00 30', '02:00 30', '03:00 31']);
    assert.deepEqual(labels('Europe/Berlin', '2026-03-29T00:00Z', HOUR, 2), ['01:00 30', '03:00 31']);
  });

  it('keeps the trading date of daily bars in each zone', () => {
    for (const timeZone of ['America/Los_Angeles', 'Pacific/Auckland']) {
      assert.deepEqual(labels(timeZone, '2026-12-31T00:00Z', DAY, 3, true), ['Dec 31 50', '2027 70', 'Jan 2 50']);
      assert.equal(barTime(Date.parse('2026-12-31T05:00Z'), '1d'), '12/31/2026');
    }
  });
});

describe('the VWAP', () => {
  const bar = (start: number, average: number, volume: number): BarTuple => [
    start,
    0,
    0,
    0,
    0,
    volume,
    1,
    0,
    0,
    average,
  ];
  /** Trading days begin at 05:00 UTC. The first one has 30 shares at 10 in its first minute. */
  const source: PeriodSource = async ({ period }) =>
    period === '1d'
      ? [{ start: 5 * HOUR * 1_000, end: 29 * HOUR * 1_000, trades: 1 }]
      : [
          { start: 4 * HOUR * 1_000, trades: 1, vwap: '99', volume: '5' },
          { start: 5 * HOUR * 1_000, trades: 1, vwap: '10', volume: '30' },
        ];

  async function loaded(bars: BarTuple[], simulatedUntil = -Infinity): Promise<SessionVwap> {
    const data = { bars, scale: { price: 2, size: 0 }, simulatedUntil, isLoaded: true };
    const vwap = await new Promise<SessionVwap>((resolve) => {
      const made: SessionVwap = new SessionVwap(data, source, () => resolve(made));
      made.update(0);
    });
    vwap.update(0);
    return vwap;
  }

  it('includes the turnover before the first bar, and starts again with the trading day, not at midnight', async () => {
    const bars = [bar(6 * HOUR - 1_000, 10, 1), bar(6 * HOUR, 12, 10), bar(25 * HOUR, 13, 20), bar(29 * HOUR, 20, 1)];
    const vwap = await loaded(bars);
    assert.deepEqual(
      bars.map((_, index) => vwap.at(index)),
      [undefined, 10.5, 11.333333, 20],
    );
  });

  it('follows a late trade in an older bar', async () => {
    const bars = [bar(5 * HOUR, 10, 10), bar(6 * HOUR, 12, 10)];
    const vwap = await loaded(bars);
    bars[0] = bar(5 * HOUR, 10, 30);
    vwap.update(0);
    assert.equal(vwap.at(1), 10.5);
  });

  it('leaves invented trades out of the first real session', async () => {
    const vwap = await loaded([bar(5 * HOUR, 50, 1_000), bar(6 * HOUR, 12, 10)], 5 * HOUR);
    assert.deepEqual([vwap.at(0), vwap.at(1)], [50, 12]);
  });
});
