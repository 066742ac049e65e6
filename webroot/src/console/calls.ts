import { pathOf, type Query } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { Emitter } from '../kit/value.ts';
import { filled } from './values.ts';

/** Announces that the data of the panels may be out of date. */
export const outdated = new Emitter<void>();

/** Reads from the API. Empty parameters are left out. */
export function get<T>(path: string, query: Query = {}): Promise<T> {
  return trading.bourse.call<T>('GET', pathOf(path, filled(query)));
}

/** Requests a change. The panels then read again, also after an error, which can be a conflict or a lost answer. */
export function change<T = unknown>(method: 'POST' | 'PUT' | 'DELETE', path: string, body?: object): Promise<T> {
  return trading.bourse.call<T>(method, path, body).finally(() => outdated.emit());
}
