import { html } from 'lit';
import { formatDecimal } from '../format/number.ts';
import { directionOf, humanise, sign } from '../format/word.ts';

/** A whole number that stands alone, and not in a name such as `rsi_14_5m`, a date or a time. */
const WHOLE = /(?<=^|[\s(=])-?\d+(?=$|[\s)%]|[,.;:!](?:\s|$))/;
/** A number with decimals, also beside a sign or a unit, but not in a name or a version such as `1.2.3`. */
const DECIMAL = /(?<![\w.])-?\d+\.\d+(?!\.?\d)/;
const NUMBER = new RegExp(`${DECIMAL.source}|${WHOLE.source}`, 'g');

/** The reason of a signal with its numbers in the user's language. */
export function reasonText(reason: string | undefined): string {
  return reason?.replace(NUMBER, formatDecimal) ?? '';
}

export function classLabel(name: string): unknown {
  const direction = directionOf(name);
  return html`<span class=${direction === 'flat' ? 'quiet' : direction}>${sign(direction)} ${humanise(name)}</span>`;
}
