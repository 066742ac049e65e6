import { formatAligned, formatCompact, formatScaled, parseDecimal, plainNumber, scale } from '../format/number.ts';

/** The characters of a size in a column. */
const ROOM = 10;

/** Converts a scaled integer to a decimal text of the API. */
export function decimalText(units: number, decimals: number): string {
  return plainNumber(formatScaled(units, decimals));
}

/** Converts a decimal text of the API to a scaled integer. A number with too many digits is rounded. */
export function unitsOf(text: string, decimals: number): number {
  return parseDecimal(text, decimals) ?? Math.round(Number(`${text}e${decimals}`));
}

/** Formats a size without zeros at its end. If it needs more than `room` characters, it becomes `1.20M`. */
export function sizeText(units: number, decimals: number, room = ROOM): string {
  if (decimals > 0 && units % 10 === 0) {
    return sizeText(units / 10, decimals - 1, room);
  }
  const exact = formatScaled(units, decimals);
  return exact.length <= room ? exact : formatCompact(units, decimals);
}

/** As {@link sizeText}, with blanks in place of the zeros, so that the decimal points of a column align. */
export function alignedSize(units: number, decimals: number): string {
  let shown = decimals;
  while (shown > 0 && units % scale(decimals - shown + 1) === 0) {
    shown--;
  }
  const aligned = formatAligned(units / scale(decimals - shown), shown, decimals);
  return aligned.length <= ROOM ? aligned : sizeText(units, decimals);
}
