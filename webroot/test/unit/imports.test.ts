import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, it } from 'node:test';

type Arrow = readonly [from: string, to: string];

/** All imports among the files of a folder, also those of types and those that are loaded later. */
function importsIn(root: string): readonly Arrow[] {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  return files.flatMap((file) =>
    [...readFileSync(posix.join(root, file), 'utf8').matchAll(/(?:from |import\(?\s*)'(\.[^']*\.ts)'/g)].map(
      ([, target = '']): Arrow => [file, posix.join(posix.dirname(file), target)],
    ),
  );
}

/** Removes each arrow that leads to a dead end or comes from nowhere. What stays is part of a circle. */
function circlesOf(arrows: readonly Arrow[]): readonly string[] {
  const [starts, ends] = [new Set(arrows.map(([from]) => from)), new Set(arrows.map(([, to]) => to))];
  const rest = arrows.filter(([from, to]) => from !== to && ends.has(from) && starts.has(to));
  return rest.length < arrows.length ? circlesOf(rest) : [...new Set(rest.map((arrow) => arrow.join(' -> ')))];
}

function folderOf(file: string): string {
  return file.replace(/\/.*/, '');
}

describe('the imports', () => {
  it('that form a circle are found', () => {
    const arrows = ['main a', 'a b', 'b a', 'b kit'].map((arrow) => arrow.split(' ') as unknown as Arrow);
    assert.deepEqual(circlesOf(arrows), ['a -> b', 'b -> a']);
  });

  for (const root of ['src', '../clients/typescript/src']) {
    it(`of ${root} form no circle of files and no circle of folders`, () => {
      const arrows = importsIn(root);
      assert.ok(arrows.length > 20);
      assert.deepEqual(circlesOf(arrows), []);
      assert.deepEqual(circlesOf(arrows.map(([from, to]) => [folderOf(from), folderOf(to)])), []);
    });
  }
});
