/* The size of the next order, which the ticket, the ladder and the chart share. */
import { text } from '../format/decimal.ts';
import { fieldText } from '../format/number.ts';
import { stored } from '../kit/storage.ts';
import { Value, type Readable } from '../kit/value.ts';
import { ambiguityOf, readNumber } from './entered-number.ts';
import { trading } from './trading.ts';

const USUAL = '10';

const { session } = trading;
/** It stays in this browser, because a size that is typed on a phone must not change what a click sends elsewhere. */
const kept = stored('order-size', { user: '', size: USUAL });
const size = new Value(USUAL);
[kept, session].forEach((source) =>
  source.watch(() => size.set(kept.value.user === session.user ? kept.value.size : USUAL)),
);

/** A decimal text above 0. */
export const orderSize: Readable<string> = size;

/** Makes a typed number the order size. Anything else changes nothing, since the user is still typing. */
export function enterOrderSize(typed: string, lotSize?: string): void {
  const number = readNumber(typed);
  if (number !== undefined && number.units > 0n && !ambiguityOf(typed, lotSize) && !isOrderSize(typed)) {
    kept.set({ user: session.user, size: text(number) });
  }
}

export function isOrderSize(typed: string): boolean {
  const number = readNumber(typed);
  return number !== undefined && text(number) === size.value;
}

/** The text of an input for the order size. */
export function typedOrderSize(until: AbortSignal): Value<string> {
  const typed = new Value(fieldText(size.value));
  typed.watch((input) => enterOrderSize(input));
  size.watch((next) => isOrderSize(typed.value) || typed.set(fieldText(next)), until);
  return typed;
}
