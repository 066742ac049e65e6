import { formatCompact, formatScaled, parseDecimal, plainNumber } from '../format/number.ts';

/** Converts a scaled integer to a decimal text of the API. */
export function decimalText(units: number, decimals: number): string {
  return plainNumber(formatScaled(units, decimals));
}

/** Converts a decimal text of the API to a scaled integer. A number with too many digits is rounded. */
export function unitsOf(text: string, decimals: number): number {
  return parseDecimal(text, decimals) ?? Math.round(Number(`${text}e${decimals}`));
}

/** Formats a size for a column of `room` characters. It loses zeros at its end only to fit, and else becomes `1.20M`. */
export function sizeText(units: number, decimals: number, room = 10): string {
  const exact = formatScaled(units, decimals);
  if (exact.length <= room) {
    return exact;
  }
  return decimals > 0 && units % 10 === 0 ? sizeText(units / 10, decimals - 1, room) : formatCompact(units, decimals);
}
