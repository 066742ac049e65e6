import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { FakeClock } from '../../../clients/typescript/test/fake-clock.ts';
import { Value } from '../../src/kit/value.ts';
import { Preference, type UserCopy } from '../../src/account/preference.ts';

function given(saved: string | undefined, copy: UserCopy<string> | null = null) {
  const clock = new FakeClock();
  const server = {
    saved,
    isDown: false,
    get: async () => server.saved,
    put: async (value: string) => (server.isDown ? assert.fail('down') : (server.saved = value)),
    failed: () => true,
  };
  const preference = new Preference<string>(new Value('of the visitor'), new Value(copy), server, clock);
  preference.follow('ann');
  return { server, preference, settle: () => setImmediate(clock.advance(5_000)) };
}

describe('a preference', () => {
  it("is the user's after signing in, and the visitor's again after signing out", async () => {
    const { preference, settle } = given('of ann');
    await settle();
    assert.equal(preference.value, 'of ann');
    preference.follow('');
    assert.equal(preference.value, 'of the visitor');
  });

  it("starts with the visitor's value for a new user, and never with that of another user", async () => {
    const { server, settle } = given(undefined, { user: 'bob', value: 'of bob', isSaved: false });
    await settle();
    assert.equal(server.saved, 'of the visitor');
  });

  it('saves a change from before a reload, as soon as the server answers', async () => {
    const { server, preference, settle } = given('old', { user: 'ann', value: 'new', isSaved: false });
    server.isDown = true;
    await settle();
    server.isDown = false;
    await settle();
    assert.deepEqual([preference.value, server.saved], ['new', 'new']);
  });
});
