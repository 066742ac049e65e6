import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { linesOf } from '../../src/chart/lines.ts';
import { parsePeriod } from '../../src/frame/period.ts';

describe('the chart', () => {
  it('writes a period as the server does', () => {
    const texts = ['60m', '90s', '24h', '3mo', '500t', '2.5v', 'session'];
    assert.deepEqual(texts.map(parsePeriod), ['1h', ...texts.slice(1)]);
    assert.deepEqual(['', '0m', '1.5h', '5x'].filter(parsePeriod), []);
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
