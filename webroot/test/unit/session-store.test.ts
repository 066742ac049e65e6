import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { setImmediate as settled } from 'node:timers/promises';
import { Problem } from '../../../clients/typescript/src/bourse.ts';
import { Session } from '../../../clients/typescript/src/session.ts';
import { FakeClock } from '../../../clients/typescript/test/fake-clock.ts';
import { SessionStore } from '../../src/account/session-store.ts';
import { Value } from '../../src/kit/value.ts';

/** A page that Alice reloads. Each answer is the user in the cookie, or an error. */
function reload(...answers: (string | Problem)[]) {
  const [clock, shared] = [new FakeClock(), new Value('alice')];
  const send = async (): Promise<object> => {
    const user = answers.shift();
    return user instanceof Problem ? Promise.reject(user) : { user, accessToken: 'token', expiresInSeconds: 300 };
  };
  const session = new Session(send, clock, undefined, () => store.ended());
  const store: SessionStore = new SessionStore(session, shared, clock);
  const state = (): Promise<string> => settled().then(() => `${store.state} ${store.user}`.trim());
  return { clock, shared, session, state };
}

describe('the session after a reload', () => {
  it('waits for a server that does not answer', async () => {
    const { clock, state } = reload(new Problem(503, 'unavailable', 'Starting'), 'alice');
    assert.equal(await state(), 'restoring');
    clock.advance(2_000);
    assert.equal(await state(), 'in alice');
  });

  it('follows other windows, even while it is restored', async () => {
    const { shared, state } = reload('alice', 'bob');
    shared.set('');
    assert.equal(await state(), 'out');
    shared.set('bob');
    assert.equal(await state(), 'in bob');
  });

  it('never makes a call of one user with the cookie of another', async () => {
    const { clock, session, state } = reload('alice', 'bob');
    assert.equal(await state(), 'in alice');
    clock.advance(250_000);
    await assert.rejects(session.token(), { code: 'signed-out' });
    assert.equal(await state(), 'out');
  });
});
