import { pathOf, Problem, type Answer, type Method, type Query } from '../../../clients/typescript/src/bourse.ts';
import { trading } from '../account/trading.ts';
import { Emitter } from '../kit/value.ts';
import { filled } from './values.ts';

/** Announces that the data of the panels may be out of date. */
export const outdated = new Emitter<void>();

/** A change was refused because one operator may not make it alone. */
export class SecondOperatorNeeded extends Error {
  constructor(
    refusal: Problem,
    readonly propose: () => Promise<unknown>,
  ) {
    // Drop the last sentence of the message, which tells API clients which call to make.
    super(refusal.message.replace(/ Propose it with POST .*/, ''), { cause: refusal });
  }
}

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
  const offerProposal = (error: unknown): never => {
    const isOwnCall =
      error instanceof Problem && error.code === 'second-operator-needed' && !path.includes('/proposals');
    throw isOwnCall
      ? new SecondOperatorNeeded(error, () => change('POST', '/v1/proposals', { method, path, body }))
      : error;
  };
  return trading.bourse
    .call(method, path, body)
    .catch(offerProposal)
    .finally(() => outdated.emit());
}
