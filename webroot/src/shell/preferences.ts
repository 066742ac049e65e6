import { stored } from '../kit/storage.ts';
import type { Value } from '../kit/value.ts';

/** Returns a JSON value of the user. */
export function preference<T>(name: string, initial: T): Value<T> {
  return stored(name, initial);
}
