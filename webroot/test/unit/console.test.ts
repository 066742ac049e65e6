import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { documentedSettings, withValues } from '../../src/admin/configuration/settings.ts';
import { possibleOverrides, scheduleOf } from '../../src/admin/day/schedule.ts';
import { editedLimits } from '../../src/console/values.ts';
import { countries, fromBase64, readDocument } from '../../src/registration/documents.ts';

describe('a form of limits', () => {
  it('sends only what was edited, and tells no limit from a limit of 0', () => {
    const before = { kept: 500, unset: null, removed: '10', closed: null };
    assert.deepEqual(editedLimits(before, { kept: '500', unset: '', removed: '', closed: '0' }), {
      removed: null,
      closed: '0',
    });
  });
});

describe('the list of settings', () => {
  const documented = documentedSettings(readFileSync('../docs/reference/settings.md', 'utf8'));

  it('has the shared settings only', () => {
    const standardOf = (key: string): string | undefined => documented.find((one) => one.key === key)?.standard;
    assert.deepEqual(['cache.states', 'data.rejects.file'].map(standardOf), ['20', undefined]);
    assert.ok(documented.every(({ meaning }) => meaning.length > 0));
  });

  it('begins with those that have a value, and has each once', () => {
    const keys = withValues(documented, [
      { key: 'cache.states', value: '1' },
      { key: 'own', value: '2' },
    ]).map(({ key }) => key);
    assert.deepEqual(keys.slice(0, 2), ['cache.states', 'own']);
    assert.equal(new Set(keys).size, keys.length);
  });
});

describe('the schedule of the coming days', () => {
  it('of a closed market with trading hours can be opened early, or get a holiday', () => {
    const days = [{ date: '2026-12-24', phases: [{ phase: 'continuous', time: 1 }] }] as const;
    assert.deepEqual(possibleOverrides({ calendar: 'own', phase: 'closed', days }), ['open', 'holiday']);
  });

  it('dates an opening on the evening before, and stays closed on a holiday', () => {
    const at = <Phase extends string>(phase: Phase, time: string) => ({ phase, time: Date.parse(time) * 1_000 });
    const days = [
      { date: '2026-12-24', phases: [at('pre-open', '2026-12-23T23:00Z'), at('closed', '2026-12-24T18:00Z')] },
      { date: '2026-12-25', phases: [] },
    ];
    assert.deepEqual(
      scheduleOf({ calendar: 'own', phase: 'continuous', days }).map(({ schedule }) => schedule),
      ['12/23/2026 23:00 Pre open · 18:00 Closed', 'Closed'],
    );
  });
});

describe('the documents of a registration', () => {
  it('arrive byte for byte', async () => {
    const bytes = Uint8Array.from({ length: 200_000 }, (_, index) => index % 251);
    assert.deepEqual(fromBase64((await readDocument(new File([bytes], 'scan.png'))).content), bytes);
  });

  it('come from countries that exist today', () => {
    const names = new Map(countries());
    assert.deepEqual(
      ['DE', 'DD', 'EU'].map((code) => names.get(code)),
      ['Germany', undefined, undefined],
    );
  });
});
