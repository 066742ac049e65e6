import { formatCompact, formatScaled, formatTrimmed, parseDecimal, plainNumber } from '../format/number.ts';

/** Converts a scaled integer to a decimal text of the API. */
export function decimalText(units: number, decimals: number): string {
  return plainNumber(formatScaled(units, decimals));
}

/** Converts a decimal text of the API to a scaled integer. A number with too many digits is rounded. */
export function unitsOf(text: string, decimals: number): number {
  return parseDecimal(text, decimals) ?? Math.round(Number(`${text}e${decimals}`));
}

/** Formats a size for a narrow column: exactly if it has at most `room` characters, and else as `1.20M`. */
export function sizeText(units: number, decimals: number, room = 10): string {
  const exact = formatTrimmed(units, decimals);
  return exact.length <= room ? exact : formatCompact(units, decimals);
}
