import { basename } from 'node:path';
import type { TestEvent } from 'node:test/reporters';
import { stripVTControlCharacters } from 'node:util';

/** Writes a line of JSON for each test, and for each suite that fails by itself. The Java build reads them. */
export default async function* results(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const { type, data } of events) {
    if (type !== 'test:pass' && type !== 'test:fail') {
      continue;
    }
    const error: (Error & { failureType?: string }) | undefined = type === 'test:fail' ? data.details.error : undefined;
    if (data.details.type !== 'suite' || (error !== undefined && error.failureType !== 'subtestsFailed')) {
      const failure = error && stripVTControlCharacters((error.cause as Error | undefined)?.stack ?? error.message);
      const file = basename(data.file ?? '').replace(/\..*/, '');
      yield `${JSON.stringify({ file, name: data.name, skipped: data.skip ? String(data.skip) : undefined, failure })}\n`;
    }
  }
}
