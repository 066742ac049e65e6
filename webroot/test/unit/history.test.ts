import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Query } from '../../../clients/typescript/src/bourse.ts';
import { matches, readHistory, type HistoryPage } from '../../src/orders/history.ts';

describe('the history of an account', () => {
  const read = async ({ after = 25_000, limit }: Query): Promise<HistoryPage<number>> => {
    const rows = Array.from({ length: Math.min(Number(after), Number(limit)) }, (_, at) => Number(after) - at - 1);
    return { rows, sequence: 7, ...(rows.length === limit && { next: String(rows.at(-1)) }) };
  };

  it('is read page by page, to its end or to the wanted number of rows', async () => {
    const [all, newest] = [await readHistory(read, {}, 100_000), await readHistory(read, {}, 12_000)];
    assert.deepEqual([all.rows.length, all.rows.at(-1), all.next], [25_000, 0, undefined]);
    assert.deepEqual([newest.rows.length, newest.next], [12_000, '13000']);
  });

  it('includes the whole first and last day of a filter', () => {
    const [start, end] = [Date.UTC(2026, 0, 5) * 1_000, Date.UTC(2026, 0, 7) * 1_000];
    const isShown = (time: number): boolean =>
      matches({ symbol: 'A', time }, { symbol: '', from: '2026-01-05', to: '2026-01-06' });
    assert.deepEqual([start - 1, start, end - 1, end].map(isShown), [false, true, true, false]);
  });
});
