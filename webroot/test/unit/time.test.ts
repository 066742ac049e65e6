import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { formatTradingDate } from '../../src/format/time.ts';

describe("a day's bar", () => {
  it('has the date of its market in any time zone', () => {
    const midnights = {
      'New York in winter': '2026-12-18T05:00:00Z',
      UTC: '2026-12-18T00:00:00Z',
      Tokyo: '2026-12-17T15:00:00Z',
      'Auckland in summer': '2026-12-17T11:00:00Z',
      Honolulu: '2026-12-18T10:00:00Z',
      'Chicago, where the day begins the evening before': '2026-12-17T23:00:00Z',
    };
    for (const [place, start] of Object.entries(midnights)) {
      assert.equal(formatTradingDate(Date.parse(start)), '12/18/2026', place);
    }
  });
});
