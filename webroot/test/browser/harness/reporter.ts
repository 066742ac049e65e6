import { appendFileSync } from 'node:fs';
import type { TestEvent } from 'node:test/reporters';
import { stripVTControlCharacters } from 'node:util';

const RESULTS = process.env['BOURSE_RESULTS'] ?? 'target/browser-tests.jsonl';

/** The name of a test without its tags, in a form that a shell takes without quotes. */
export function keyOf(name: string): string {
  return name.replace(/ @\w+/g, '').replace(/\W+/g, '-');
}

/**
 * Writes a line of JSON for each test and for each suite that fails by itself, then `end`. The Java build reads them.
 * It writes the file itself, because Node.js does not flush the output of a reporter before a forced exit.
 */
export default async function* results(events: AsyncIterable<TestEvent>): AsyncGenerator<never> {
  const names: string[] = [];
  for await (const { type, data } of events) {
    if (type === 'test:start') {
      names.splice(data.nesting, Infinity, data.name);
    } else if (type === 'test:plan' && data.nesting === 0) {
      appendFileSync(RESULTS, 'end\n');
    }
    if (type !== 'test:pass' && type !== 'test:fail') {
      continue;
    }
    const error: (Error & { failureType?: string }) | undefined = type === 'test:fail' ? data.details.error : undefined;
    if (data.details.type !== 'suite' || (error !== undefined && error.failureType !== 'subtestsFailed')) {
      const failure = error && stripVTControlCharacters((error.cause as Error | undefined)?.stack ?? error.message);
      const name = names.slice(0, data.nesting + 1).join(' ');
      const skipped = data.skip ? String(data.skip) : undefined;
      appendFileSync(RESULTS, `${JSON.stringify({ name, key: keyOf(data.name), skipped, failure })}\n`);
    }
  }
}
