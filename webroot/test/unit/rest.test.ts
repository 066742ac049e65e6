import assert from 'node:assert/strict';
import { afterEach, describe, it, mock } from 'node:test';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { fetchConfiguration, fetchSignals, fetchState } from '../../src/rest.ts';

/** Answers every request with this, and returns the requested addresses. */
function answering(status: number, body: unknown): readonly string[] {
  const asked: string[] = [];
  mock.method(globalThis, 'fetch', async (url: URL) => {
    asked.push(url.href.slice(url.origin.length));
    return new Response(JSON.stringify(body), { status });
  });
  return asked;
}

const SIGNAL = {
  sequence: 17,
  time: 1_000,
  symbol: 'BRK/B',
  engine: 'range',
  version: '1',
  class: 'NEW_HIGH',
  strength: 0.5,
};

describe('REST', () => {
  afterEach(() => mock.restoreAll());

  it('returns the configuration', async () => {
    const asked = answering(200, { trading: true, orderBooks: false, demo: false });
    assert.deepEqual(await fetchConfiguration(), { trading: true, orderBooks: false, demo: false });
    assert.deepEqual(asked, ['/config.json']);
  });

  it('returns signals oldest first, with a scaled price if there is one', async () => {
    const asked = answering(200, {
      signals: [
        { ...SIGNAL, time: 1_000_000, price: '101.2300' },
        { ...SIGNAL, time: 1_000_000, sequence: 16 },
      ],
    });

    assert.deepEqual(await fetchSignals(100, 'BRK/B'), [
      { ...SIGNAL, sequence: 16 },
      { ...SIGNAL, price: 1_012_300, priceDecimals: 4 },
    ]);
    assert.deepEqual(asked, ['/v1/analysis/signals?limit=100&neutral=false&symbol=BRK%2FB']);
  });

  it('reports the message of the server', async () => {
    answering(404, { title: 'unknown-symbol', detail: 'symbol: X is not known', code: 'unknown-symbol' });
    await assert.rejects(fetchState('X', new AbortController().signal), (error) => {
      assert.ok(error instanceof Problem);
      assert.deepEqual([error.status, error.message], [404, 'symbol: X is not known']);
      return true;
    });
  });

  it('reports the status if there is no message', async () => {
    answering(502, {});
    await assert.rejects(fetchState('X', new AbortController().signal), /The server returned HTTP 502/);
  });
});
