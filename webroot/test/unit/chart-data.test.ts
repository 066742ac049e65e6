import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { setImmediate as settled } from 'node:timers/promises';
import { ChartData, MAX_BARS, PAGE, RETRY_AFTER, type Candle } from '../../src/chart/chart-data.ts';
import type { BarTuple, ChartPart } from '../../src/frame/wire.ts';

const RSI = { name: 'rsi:14', unit: 'percent', columns: ['rsi_14'] } as const;
const PRICES = { open: '101.25', high: '102.00', low: '101.20', close: '101.30', volume: '1.500', trades: 3 };

function frame(starts: readonly number[], replace = true): ChartPart {
  const bars = starts.map((start): BarTuple => [start, 1, 1, 1, 1, 1, 1]);
  return { symbol: 'A', period: '1m', indicators: [RSI], priceDecimals: 2, sizeDecimals: 3, replace, bars };
}

/** Data whose requests get these answers, one after the other. */
function answering(...answers: (Candle[] | Error)[]): { data: ChartData; asked: unknown[] } {
  const asked: unknown[] = [];
  const source = async ({ endTime }: { endTime?: number }): Promise<Candle[]> => {
    const answer = answers[asked.push(endTime) - 1] ?? [];
    return answer instanceof Error ? Promise.reject(answer) : answer;
  };
  return { data: new ChartData(source, () => {}), asked };
}

describe('the bars of a chart', () => {
  it('begin with older ones from REST, in the form of frames, and know which are invented', async () => {
    const { data } = answering([
      { ...PRICES, start: 60e6, buyVolume: '1', indicators: { rsi_14: '55.5000' }, simulated: true },
    ]);

    data.apply(frame([120_000]));
    await settled();

    assert.deepEqual(data.bars[0], [60_000, 10_125, 10_200, 10_120, 10_130, 1_500, 3, 1_000, 0, null, 55.5]);
    assert.deepEqual([data.bars.length, data.simulatedUntil], [2, 60_000]);
  });

  it('do not wait long for older ones', ({ mock }) => {
    mock.timers.enable({ apis: ['setTimeout'] });
    const data = new ChartData(
      () => new Promise(() => {}),
      () => {},
    );

    data.apply(frame([120_000]));
    const before = data.bars.length;
    mock.timers.tick(1_000);

    assert.deepEqual([before, data.bars.length], [0, 1]);
  });

  it('are loaded page by page, again after a failure, and not beyond the oldest', async () => {
    const page = Array.from({ length: PAGE }, (_, index) => ({ ...PRICES, start: (7 + index) * 1_000 }));
    const { data, asked } = answering(page, new Error('unavailable'), []);

    data.apply(frame([9_000]));
    await settled();
    for (let scrolls = 0; scrolls < 4; scrolls++) {
      await data.loadOlder();
    }

    assert.deepEqual(asked, [9_000_000, 7_000, 7_000]);
  });

  it('fill themselves once the history is back', async ({ mock }) => {
    mock.timers.enable({ apis: ['setTimeout'] });
    const { data, asked } = answering(new Error('partial'), new Error('partial'), [{ ...PRICES, start: 60e6 }]);

    data.apply(frame([120_000]));
    const states = [];
    for (let retries = 0; retries < 4; retries++) {
      await settled();
      states.push([data.bars.length, data.isRetrying]);
      mock.timers.tick(RETRY_AFTER);
    }

    assert.deepEqual(states, [
      [1, true],
      [1, true],
      [2, false],
      [2, false],
    ]);
    assert.equal(asked.length, 3);
  });

  it('ignore a page that was requested before a split', async () => {
    const { data } = answering([{ ...PRICES, start: 0 }], []);

    data.apply(frame([5]));
    data.apply(frame([6]));
    await settled();

    assert.deepEqual(
      data.bars.map(([start]) => start),
      [6],
    );
  });

  it('are limited to the newest', () => {
    const { data } = answering();
    data.apply(frame([]));

    data.apply(frame([...Array(2 * MAX_BARS).keys()], false));

    assert.deepEqual([data.bars.length, data.bars[0]?.[0]], [MAX_BARS, MAX_BARS]);
  });
});

describe('the bars of a feed with eight decimals', () => {
  function chartOf(low: number, high: number): ChartData {
    const data = new ChartData(
      async () => [],
      () => {},
    );
    const bars = Array.from({ length: 200 }, (_, minute) => [minute * 60_000, low, high, low, high, 1, 1] as const);
    data.apply({ symbol: 'ACME', period: '1m', indicators: [], priceDecimals: 8, bars });
    return data;
  }

  it('show the decimals that their prices use, up to six significant digits', () => {
    const prices = [54_00000000, 54_34000000, 54_34500000, 1_09995000, 1234, 538_14999390];
    assert.deepEqual(
      prices.map((price) => chartOf(price, price).decimals),
      [2, 2, 3, 5, 8, 3],
    );
  });

  it('are flat if each has a single price', () => {
    assert.deepEqual([chartOf(100, 100).isFlat, chartOf(100, 101).isFlat], [true, false]);
  });
});
