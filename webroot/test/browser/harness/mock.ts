/* Answers in place of those of Bourse, for what the one Bourse of the tests cannot do. They must be answers that it gives. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { STATUS_CODES } from 'node:http';
import type { Answer, Method, Schema } from '../../../../clients/typescript/src/bourse.ts';
import type { Reply } from './network.ts';

/** The build compares this table with the errors of the server. */
const ERRORS = readFileSync('../docs/reference/protocol/errors.md', 'utf8');

/** Nothing fits a call that the contract lacks. */
type Documented<M extends Method, Path extends string> = unknown extends Answer<M, Path> ? never : Answer<M, Path>;

/** The answer of a call, as in `reply<'GET', '/v1/orders'>(json)`. The compiler checks it against openapi.yaml. */
export function reply<M extends Method = never, Path extends string = never>(json: Documented<M, Path>): Reply {
  return { json };
}

/**
 * A refusal with the status and the sentence that a code has in the table of errors. The pause that it asks for is
 * too long for the page to try again by itself.
 */
export function refusal(code: string, more: Partial<Pick<Schema<'Problem'>, 'detail' | 'field'>> = {}): Reply {
  const [, number, detail] =
    new RegExp(`^\\| (\\d+) \\| \`${code}\` \\| (.*) \\|$`, 'm').exec(ERRORS) ?? assert.fail(`no error is ${code}`);
  const status = Number(number);
  const title = STATUS_CODES[status] ?? '';
  const json: Schema<'Problem'> = { type: 'about:blank', title, status, code, detail, ...more };
  return { status, json, headers: status >= 500 ? { 'retry-after': '60' } : {} };
}
