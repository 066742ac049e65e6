import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { named, symbolLabel } from '../../src/companies.ts';
import { formatClosingDate } from '../../src/format/time.ts';
import { atLeast, DAILY } from '../../src/frame/period.ts';

describe('a feed of bars', () => {
  it('lengthens only the chart periods that it cannot fill', () => {
    assert.deepEqual(
      [0, 1, 5, 60, DAILY].map((minutes) => atLeast('1m', minutes)),
      ['1m', '1m', '5m', '1h', '1d'],
    );
    assert.deepEqual(
      ['4h', '1d', '1w', '1mo'].map((period) => atLeast(period, DAILY)),
      ['1d', '1d', '1w', '1mo'],
    );
  });

  it('dates a daily close in its market, across clock changes', () => {
    for (const [close, dayStart, date] of [
      ['2026-12-18T23:59:59.999-05:00', '2027-07-01T00:00-04:00', '12/18/2026'],
      ['2026-07-01T23:59:59.999-04:00', '2026-12-18T00:00-05:00', '07/01/2026'],
      ['2026-12-18T23:59:59.999+09:00', '2026-12-18T00:00+09:00', '12/18/2026'],
    ] as const) {
      assert.equal(formatClosingDate(Date.parse(close), Date.parse(dayStart)), date);
    }
  });
});

describe('a symbol', () => {
  it('has its company name if it is a numeric code', (test) => {
    const before = named.value;
    test.after(() => named.set(before));
    const symbols = ['005930', 'SH600519', 'BANK01'];
    named.set(new Map(symbols.map((symbol) => [symbol, { symbol, name: 'Acme', sector: '', currency: '' }])));
    assert.deepEqual([...symbols, '000660'].map(symbolLabel), ['005930 Acme', 'SH600519 Acme', 'BANK01', '000660']);
  });
});
