import { html } from 'lit';
import { formatDecimal } from '../format/number.ts';
import { directionOf, humanise, sign } from '../format/word.ts';

/** A number that stands alone, and not in a name such as `rsi_14_5m` or a date. */
const NUMBER = /(?<=^|[\s(])-?\d+(?:\.\d+)?(?=$|[\s)%]|[,.;](?:\s|$))/g;

/** The reason of a signal with its numbers in the user's language. */
export function reasonText(reason: string | undefined): string {
  return reason?.replace(NUMBER, formatDecimal) ?? '';
}

export function classLabel(name: string): unknown {
  const direction = directionOf(name);
  return html`<span class=${direction === 'flat' ? 'quiet' : direction}>${sign(direction)} ${humanise(name)}</span>`;
}
