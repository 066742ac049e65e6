import { formatScaled, parseDecimal } from '../format/number.ts';

/** Converts a scaled integer to a decimal text of the API. */
export function decimalText(units: number, decimals: number): string {
  return (units < 0 ? '-' : '') + formatScaled(Math.abs(units), decimals).replaceAll(',', '');
}

/** Converts a decimal text of the API to a scaled integer. A number with too many digits is rounded. */
export function unitsOf(text: string, decimals: number): number {
  return parseDecimal(text, decimals) ?? Math.round(Number(`${text}e${decimals}`));
}
