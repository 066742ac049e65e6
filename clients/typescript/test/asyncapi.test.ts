import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, it } from 'node:test';
import { readAsyncApi } from './asyncapi.ts';

const FILE = resolve('../../shared/platform/src/main/resources/api/asyncapi.yaml');

describe('the AsyncAPI document', async () => {
  const sockets = await readAsyncApi(readFileSync(FILE, 'utf8'), FILE);

  it('is valid, and its examples fit their messages', () => {
    assert.ok(sockets.examples.length > 5);
    for (const { address, action, name, payload } of sockets.examples) {
      assert.equal(sockets.nameOf(address, action, payload), name);
    }
  });

  it('does not accept a wrong type, a missing field or an undocumented one', () => {
    const trade = { id: '1', sequence: 1, time: 1, price: '1.00', quantity: '1', aggressor: 'buy' };
    const nameOf = (change: object): string =>
      sockets.nameOf('/v1/marketdata/stream', 'send', {
        type: 'trades',
        symbol: 'AERO01',
        trades: [{ ...trade, ...change }],
      });
    assert.equal(nameOf({}), 'trades');
    for (const change of [{ price: 1 }, { id: undefined }, { venue: 'here' }]) {
      assert.throws(() => nameOf(change), /fits 0 messages/);
    }
  });
});
