import { pathOf, type Answer, type Method, type Query } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { Emitter } from '../kit/value.ts';
import { filled } from './values.ts';

/** Announces that the data of the panels may be out of date. */
export const outdated = new Emitter<void>();

/** Reads from the API. Empty parameters are left out. */
export function get<Path extends string>(path: Path, query: Query = {}): Promise<Answer<'GET', `${Path}?${string}`>> {
  return trading.bourse.call('GET', pathOf(path, filled(query)));
}

/** Requests a change. The panels then read again, also after an error, which can be a conflict or a lost answer. */
export function change<M extends Exclude<Method, 'GET'>, Path extends string>(
  method: M,
  path: Path,
  body?: object,
): Promise<Answer<M, Path>> {
  return trading.bourse.call(method, path, body).finally(() => outdated.emit());
}
