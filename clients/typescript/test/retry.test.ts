import assert from 'node:assert/strict';
import { afterEach, beforeEach, describe, it, mock } from 'node:test';
import { Bourse, Problem } from '../src/bourse.ts';
import { Retry } from '../src/retry.ts';
import { FakeClock } from './fake-clock.ts';

const TAKEN = { id: '5', status: 'new' };

/** Makes a call at a simulated server with these answers. Returns the outcome and the bodies of all requests. */
async function calling(
  call: (bourse: Bourse) => Promise<unknown>,
  ...answers: readonly unknown[]
): Promise<{ outcome: any; sent: readonly any[] }> {
  const clock = new FakeClock();
  const sent: unknown[] = [];
  mock.method(globalThis, 'fetch', async (_url: URL, { body }: { body?: string }) => {
    const answer = answers[Math.min(sent.length, answers.length - 1)];
    sent.push(body === undefined ? undefined : JSON.parse(body));
    if (answer === silence) {
      throw new TypeError('failed to fetch');
    }
    const { status = 200, code, message } = answer as Partial<Problem>;
    return answer instanceof Problem
      ? new Response(JSON.stringify({ code, detail: message }), { status, headers: { 'retry-after': '3' } })
      : new Response(JSON.stringify(answer));
  });
  let outcome: unknown;
  call(new Bourse('http://bourse', { timeout: 4 }, clock)).then(
    (answer) => (outcome = answer),
    (error: unknown) => (outcome = error),
  );
  while (outcome === undefined) {
    await new Promise((resume) => setImmediate(resume));
    clock.advance(100);
  }
  return { outcome, sent };
}

const placing = (...answers: readonly unknown[]) =>
  calling((bourse) => bourse.buy('AERO01', 7, { price: '1.00' }), ...answers);

const silence = Symbol('no answer');
const unknown = new Problem(504, 'unknown-outcome', 'it may have been done');
const overloaded = new Problem(503, 'overloaded', 'too much to do');
const poor = new Problem(422, 'insufficient-funds', 'not enough');
const disabled = new Problem(403, 'user-disabled', 'no longer');

describe('an order that is placed', () => {
  beforeEach(() => mock.method(Math, 'random', () => 0));
  afterEach(() => mock.restoreAll());

  it('is sent once if there is an answer', async () => {
    const { outcome, sent } = await placing(TAKEN);
    assert.deepEqual(outcome, TAKEN);
    const { clientOrderId, ...order } = sent[0];
    assert.match(clientOrderId, /^[0-9a-f]{32}$/);
    assert.deepEqual(order, { symbol: 'AERO01', side: 'buy', orderType: 'limit', quantity: 7, price: '1.00' });
    const refused = await placing(poor);
    assert.deepEqual([refused.outcome.code, refused.sent.length], ['insufficient-funds', 1]);
  });

  it('is sent again with the same id until its outcome is known', async () => {
    const again = { ...TAKEN, repeated: true };
    const { outcome, sent } = await placing(silence, unknown, again);
    assert.deepEqual(outcome, again);
    assert.equal(sent.length, 3);
    assert.equal(new Set(sent.map(({ clientOrderId }) => clientOrderId)).size, 1);
  });

  it('was not placed if the exchange rejects it after an attempt without an answer', async () => {
    const { outcome, sent } = await placing(silence, poor);
    assert.deepEqual([outcome.code, sent.length], ['insufficient-funds', 2]);
  });

  it('has an unknown outcome after the last attempt, even if the server rejects that one', async () => {
    assert.equal((await placing(silence)).outcome.code, 'unknown-outcome');
    assert.equal((await placing(silence, overloaded)).outcome.code, 'unknown-outcome');
    assert.equal((await placing(silence, disabled)).outcome.code, 'unknown-outcome');
  });

  it('is not sent again when the exchange may have forgotten its id', () => {
    const retry = new Retry('POST', true, 60_000);
    assert.equal(retry.pauseAfter(overloaded, true, 0, 20_000) > 0, true);
    assert.equal(retry.pauseAfter(unknown, true, 21_000, 26_000) > 0, true);
    assert.throws(() => retry.pauseAfter(unknown, true, 28_000, 33_000), { code: 'unknown-outcome' });
  });

  it('was not placed if every attempt was rejected, and waits as long as the server says', async () => {
    const { outcome, sent } = await placing(overloaded);
    assert.deepEqual([outcome.code, sent.length], ['overloaded', 2]);
  });
});

describe('another call', () => {
  afterEach(() => mock.restoreAll());

  it('is repeated without an answer only if it reads', async () => {
    const cancelled = await calling((bourse) => bourse.cancel('17'), silence, {});
    assert.deepEqual([cancelled.outcome.code, cancelled.sent.length], ['connection-lost', 1]);
    const read = await calling((bourse) => bourse.positions(), silence, { positions: [] });
    assert.deepEqual(read, { outcome: [], sent: [undefined, undefined] });
  });

  it('waits for a report or a query until the server would have given up itself', async () => {
    const timeouts = mock.method(AbortSignal, 'timeout');
    await calling((bourse) => bourse.call('GET', '/v1/reports/journal'), {});
    await calling((bourse) => bourse.call('POST', '/v1/history/query', { sql: 'SELECT 1' }), {});
    await calling((bourse) => bourse.positions(), { positions: [] });
    assert.deepEqual(
      timeouts.mock.calls.map((call) => call.arguments[0]),
      [35_000, 35_000, 15_000],
    );
  });
});
