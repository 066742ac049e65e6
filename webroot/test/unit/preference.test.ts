import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { PreferenceChange } from '../../../clients/typescript/src/bourse.ts';
import { FakeClock } from '../../../clients/typescript/test/fake-clock.ts';
import { changesBetween, withChanges } from '../../src/account/changes.ts';
import { Preference, type Saved, type UserCopy } from '../../src/account/preference.ts';
import type { Stored } from '../../src/kit/storage.ts';
import { Value } from '../../src/kit/value.ts';

type List = readonly string[];

function storedAs<T>(initial: T): Stored<T> {
  const value = new Value(initial);
  return Object.assign(value, { read: () => value.value });
}

/** The server of Ann, and her browsers. */
function given(saved?: List) {
  const clock = new FakeClock();
  const server = { document: (saved && { value: saved }) as Saved<List> | undefined, merges: new Set<string>() };
  const answer = () => ({ document: server.document, version: JSON.stringify(server.document) });
  const browser = (copy: UserCopy<List> | null = null) => {
    const network = { isDown: false, losesAnswers: false };
    const merge = async (changes: readonly PreferenceChange[], id: string) => {
      assert.ok(!network.isDown && changes.length <= 100);
      if (!server.merges.has(id)) {
        server.merges.add(id);
        server.document = withChanges(server.document ?? {}, changes);
      }
      assert.ok(!network.losesAnswers);
      return answer();
    };
    const calls = { get: async () => (network.isDown ? assert.fail('down') : answer()), merge, failed: () => true };
    const list = new Preference<List>([], storedAs<List>(['of the visitor']), storedAs(copy), calls, clock);
    list.follow('ann');
    return { list, network, poll: () => list.expect(answer().version ?? '') };
  };
  return { server, browser, settle: () => setImmediate(clock.advance(5_000)) };
}

describe('a preference', () => {
  it("is the user's after signing in, and the visitor's again after signing out", async () => {
    const { browser, settle } = given(['of ann']);
    const { list } = browser();
    await settle();
    assert.deepEqual(list.value, ['of ann']);
    list.follow('');
    assert.deepEqual(list.value, ['of the visitor']);
  });

  it("starts with the visitor's value for a new user, and never with that of another user", async () => {
    const { server, browser, settle } = given();
    browser({ user: 'bob', value: ['of bob'], base: {} });
    await settle();
    assert.deepEqual(server.document, { value: ['of the visitor'] });
  });

  it('merges the changes of a browser that was offline, and brings back nothing that the other has removed', async () => {
    const { browser, settle } = given(['A', 'B']);
    const [home, office] = [browser(), browser()];
    await settle();
    home.network.isDown = true;
    home.list.set(['home', 'A', 'B']);
    office.list.set(['B', 'office']);
    await settle();
    home.network.isDown = false;
    await settle();
    office.poll();
    await settle();
    assert.deepEqual(home.list.value, ['home', 'office', 'B']);
    assert.deepEqual(office.list.value, home.list.value);
  });

  it('does not add an item again whose answer was lost, and keeps what was changed since', async () => {
    const { server, browser, settle } = given([]);
    const [home, office] = [browser(), browser()];
    await settle();
    home.network.losesAnswers = true;
    home.list.set(['A']);
    await settle();
    office.poll();
    await settle();
    office.list.set([]);
    home.list.set(['A', 'B']);
    await settle();
    home.network.losesAnswers = false;
    await settle();
    assert.deepEqual([server.document?.value, home.list.value], [['B'], ['B']]);
  });

  it('sends more changes than one call takes', async () => {
    const { server, browser, settle } = given([]);
    const { list } = browser();
    const many = Array.from({ length: 250 }, (_, index) => `S${index}`);
    await settle();
    list.set(many);
    await settle();
    assert.deepEqual(server.document?.value, many);
  });

  it('reads the copies of release 0.2.0, saved or not', async () => {
    const { browser, settle } = given(['saved']);
    const unsaved = browser({ user: 'ann', value: ['unsaved'], isSaved: false });
    await settle();
    const outdated = browser({ user: 'ann', value: ['removed since'], isSaved: true });
    await settle();
    assert.deepEqual(unsaved.list.value, ['saved', 'unsaved']);
    assert.deepEqual(outdated.list.value, ['saved', 'unsaved']);
  });

  it('starts again if it was deleted at the server', async () => {
    const { server, browser, settle } = given(['A']);
    const { list, poll } = browser();
    await settle();
    server.document = undefined;
    poll();
    await settle();
    assert.deepEqual(list.value, []);
  });
});

describe('changes of items, by the examples of the gateway', () => {
  const file = '../verticles/admin/src/test/resources/preference-changes.json';
  type Example = Omit<PreferenceChange, 'path'> & { path: string; before: unknown; after: unknown };
  const examples: Record<string, Example> = JSON.parse(readFileSync(file, 'utf8'));

  for (const [name, { before, after, path, ...change }] of Object.entries(examples)) {
    it(name, () => {
      assert.deepEqual(withChanges(before, [{ ...change, path: path.split('/') }]), after);
      assert.deepEqual(withChanges(after, changesBetween(after, before)), before);
    });
  }
});
