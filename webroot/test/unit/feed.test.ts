import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FakeClock } from '../../../clients/typescript/test/fake-clock.ts';
import { Feed } from '../../src/connection/feed.ts';
import { Link } from '../../src/connection/link.ts';
import type { OpenSocket, SocketEvents } from '../../src/connection/socket.ts';
import type { Frame } from '../../src/frame/wire.ts';

function connected(): { feed: Feed; sent: unknown[]; receive: (parts: Partial<Frame>) => void } {
  const sent: unknown[] = [];
  let server: SocketEvents | undefined;
  let sequence = 0;
  const open: OpenSocket = (events) => {
    server = events;
    return { register: () => undefined, send: (_, body) => void sent.push(body), close: () => undefined };
  };
  const feed = new Feed((listener) => new Link(open, new FakeClock(), Math.random, () => 'me', listener));
  feed.link.start();
  server?.opened();
  const receive = (parts: Partial<Frame>): void =>
    server?.message({ type: 'frame', sequence: ++sequence, time: 0, skipped: 0, live: true, ...parts });
  return { feed, sent, receive };
}

describe('the feed', () => {
  it('sends one view for the panels that subscribe together', async () => {
    const { feed, sent } = connected();
    feed.rows({ symbols: ['A'] }, () => undefined).change({ symbols: ['B'] });
    feed.chart({ symbol: 'A', period: '1m' }, () => undefined).close();
    feed.summary(() => undefined);
    await Promise.resolve();

    const windows = [{ id: 1, symbols: ['B'] }];
    assert.deepEqual(sent, [{ op: 'view', client: 'me', windows, charts: [], signals: false, summary: true }]);
  });

  it('gives a row to all windows that have it, and a chart to its subscriber only', () => {
    const { feed, receive } = connected();
    const seen: unknown[] = [];
    for (const symbol of ['A', 'A', 'B']) {
      feed.rows({ symbols: [symbol] }, ({ columns }) => seen.push(columns.last[0]));
    }
    feed.chart({ symbol: 'A', period: '1m' }, ({ period }) => seen.push(period)).close();
    feed.chart({ symbol: 'A', period: '5m' }, ({ period }) => seen.push(period));

    receive({
      windows: [1, 2].map((id) => ({ id, total: 1, offset: 0, instruments: [[7, 'A', 2, 0]] })),
      rows: [[7, 0, 101, 5, null, 101, 100, 100]],
      charts: [{ id: 4 }, { id: 5 }],
    });

    assert.deepEqual(seen, [101, 101, '5m']);
  });

  it('names the values of signals, and gives neutral ones only to those who ask', () => {
    const { feed, receive } = connected();
    const seen: unknown[] = [];
    feed.signals((signals) => seen.push(signals));
    feed.signals((signals) => seen.push(signals), true);

    receive({
      signals: [
        [4, 1_000, 'A', 'range', '1', 'NEW_HIGH', 'Above 1.00', 101, 2],
        [5, 2_000, 'A', 'range', '1', 'INSIDE', 'Calm', null, 0, true],
      ],
    });

    const source = { symbol: 'A', engine: 'range', version: '1' };
    const price = { price: 101, priceDecimals: 2 };
    const high = {
      ...source,
      ...price,
      sequence: 4,
      time: 1_000,
      class: 'NEW_HIGH',
      reason: 'Above 1.00',
      neutral: false,
    };
    const inside = { ...source, sequence: 5, time: 2_000, class: 'INSIDE', reason: 'Calm', neutral: true };
    assert.deepEqual(seen, [[high], [high, inside]]);
  });

  it('reports conflation only while frames are left out again and again', () => {
    const { feed, receive } = connected();
    let isConflated = false;
    feed.status(({ conflated }) => (isConflated = conflated));

    const states = [
      [0, 30],
      [3_000, 0],
      [10_000, 4],
      [12_000, 4],
      [16_000, 0],
      [17_000, 0],
    ].map(([time = 0, skipped = 0]) => {
      receive({ time, skipped });
      return isConflated;
    });

    assert.deepEqual(states, [false, false, false, true, true, false]);
  });
});
