/* Which tests run. The arguments are files or parts of names, and `--with` and `--without` take tags. */

import { readdirSync } from 'node:fs';
import { it as register, type TestContext } from 'node:test';
import { parseArgs } from 'node:util';
import { keyOf } from './reporter.ts';

/** Their tests reset or stop the whole market. */
const LAST = ['sandbox', 'whole-market'];

const tags = { type: 'string', multiple: true } as const;
const { values, positionals } = parseArgs({ options: { with: tags, without: tags }, allowPositionals: true });
const all = readdirSync('test/browser').flatMap((file) => /^(.*)\.test\.ts$/.exec(file)?.[1] ?? []);
const areFiles = positionals.length > 0 && positionals.every((name) => all.includes(name));
const keys = areFiles ? [] : positionals.map(keyOf);

/** The files to load, in their order. */
export const FILES = all
  .filter((file) => !areFiles || positionals.includes(file))
  .sort((one, other) => LAST.indexOf(one) - LAST.indexOf(other));

/** Whether the tests with the tag `@long` are left out. */
export const IS_SHORT = values.without?.includes('@long') ?? false;

/** Declares a test. Its name can end with tags such as `@live`, which the README explains. */
export function it(name: string, body: (test: TestContext) => Promise<void>): void {
  const has = (tag: string): boolean => name.split(' ').includes(tag);
  const isNamed = keys.length === 0 || keys.some((key) => keyOf(name).includes(key));
  const hasServer = !has('@private') || values.with?.includes('@private');
  if (isNamed && hasServer && (values.with ?? []).every(has) && !values.without?.some(has)) {
    void register(name, body);
  }
}
