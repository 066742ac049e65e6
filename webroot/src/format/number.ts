/*
 * Numbers as text. Prices and sizes are scaled integers below 2^53. They become text without floating point arithmetic:
 * `1012300` with 4 decimals is `101.2300`. The separators are those of the user's language.
 */
import { notation } from './language.ts';

const MINUS = '\u2212';
/** As wide as a digit in a font with tabular figures. */
const FIGURE_SPACE = '\u2007';
/** As wide as a full stop. */
const PUNCTUATION_SPACE = '\u2008';

const POWERS: readonly number[] = Array.from({ length: 64 }, (_, exponent) => Number(`1e${exponent}`));

/** `10^decimals` for 0 to 63 decimals, exact up to 22. */
export function scale(decimals: number): number {
  const power = POWERS[decimals];
  if (power === undefined) {
    throw new RangeError(`decimals: ${decimals} is not an integer from 0 to 63`);
  }
  return power;
}

/** Number of digits after the decimal point. */
export function decimalsOf(text: string): number {
  return text.split('.')[1]?.length ?? 0;
}

/** The exact decimal text of `value / 10^decimals`, with thousands separators. */
export function formatScaled(value: number, decimals: number): string {
  if (Math.abs(value) > Number.MAX_SAFE_INTEGER && decimals > 0) {
    // A double has lost the last digits of such a value, so they are not shown.
    return formatScaled(Math.round(value / 10), decimals - 1);
  }
  const power = scale(decimals);
  const size = Math.abs(value);
  // The remainder of two doubles is exact, but their quotient is not. So only a multiple of `power` is divided.
  const fraction = size % power;
  const whole = groupThousands(String((size - fraction) / power));
  const sign = value < 0 ? MINUS : '';
  return decimals === 0 ? sign + whole : `${sign}${whole}${notation.point}${String(fraction).padStart(decimals, '0')}`;
}

/**
 * As {@link formatScaled}, followed by blanks. In a right-aligned column, decimal points then align for up to
 * `maxDecimals` decimals.
 */
export function formatAligned(value: number, decimals: number, maxDecimals: number): string {
  const text = formatScaled(value, decimals);
  if (maxDecimals <= decimals) {
    return text;
  }
  return text + (decimals === 0 ? PUNCTUATION_SPACE : '') + FIGURE_SPACE.repeat(maxDecimals - decimals);
}

/** Feeds and universe files default to this many decimals or more, which are mostly trailing zeros. */
export const PADDED_DECIMALS = 4;

/** As {@link formatScaled} for a narrow place. A long price is rounded to eight digits, or to three that are not 0. */
export function formatBrief(value: number, decimals: number): string {
  if (decimals < PADDED_DECIMALS || Number.isNaN(value)) {
    return formatScaled(value, decimals);
  }
  const whole = value === 0 ? 1 : Math.floor(Math.log10(Math.abs(value))) + 1 - decimals;
  const shown = Math.min(decimals, Math.max(0, 8 - Math.max(1, whole), 3 - whole));
  return formatTrimmed(Math.round(value / scale(decimals - shown)), shown);
}

/** As {@link formatScaled}, without zeros at the end beyond two decimals. */
export function formatTrimmed(value: number, decimals: number): string {
  return decimals > 2 && value % 10 === 0 ? formatTrimmed(value / 10, decimals - 1) : formatScaled(value, decimals);
}

/** Removes zeros at the end of a decimal text of the API, down to two decimals. */
export function withoutPadding(text: string): string {
  return text.replace(/(\.\d{2,}?)0+$/, '$1');
}

/** Formats a price of the API exactly, without padding. */
export function formatPrice(text: string): string {
  return formatDecimal(withoutPadding(text));
}

/** The decimals that show these scaled prices to six significant digits without padding, and at least to the cent. */
export function neededDecimals(prices: readonly number[], decimals: number): number {
  const isSpare = (unit: number): boolean =>
    prices.every((price) => price % unit === 0 || Math.abs(price) >= 1e5 * unit);
  let needed = decimals;
  while (needed > 2 && isSpare(scale(decimals - needed + 1))) {
    needed--;
  }
  return needed;
}

/** As {@link formatScaled} for a number that is not scaled. An unknown one is a dash. */
export function formatPlain(value: number | null | undefined, decimals: number): string {
  return typeof value === 'number' ? formatScaled(Math.round(value * scale(decimals)), decimals) : '–';
}

/** As {@link formatBrief}, with a sign unless the value is zero. */
export function formatSigned(value: number, decimals: number): string {
  return value > 0 ? `+${formatBrief(value, decimals)}` : formatBrief(value, decimals);
}

/** Formats a fraction (0.0123) as a signed percentage (`+1.23%`). A value that rounds to zero has no sign. */
export function formatPercent(fraction: number): string {
  const text = Math.abs(fraction * 100).toFixed(2);
  return `${Number(text) === 0 ? '' : fraction > 0 ? '+' : MINUS}${fieldText(text)}%`;
}

/** Direction of a text with a sign. Zero has no direction. */
export function wayOf(text: string): 'up' | 'down' | 'flat' {
  return text.startsWith('+') ? 'up' : text.startsWith(MINUS) ? 'down' : 'flat';
}

/** Formats a size with three digits and a unit: `950`, `12.4K`, `3.46M`, `1.20B`. */
export function formatCompact(value: number, decimals: number): string {
  const amount = value / scale(decimals);
  if (amount < 1000) {
    return Number.isInteger(amount) ? String(amount) : fieldText(amount.toPrecision(3));
  }
  for (const [unit, name] of UNITS) {
    // Without this limit, 999.6K would become 1000K.
    const scaled = amount / unit;
    if (scaled < 999.5) {
      return fieldText(scaled.toPrecision(3)) + name;
    }
  }
  return `${groupThousands(String(Math.round(amount / 1e12)))}T`;
}

const UNITS: readonly (readonly [number, string])[] = [
  [1e3, 'K'],
  [1e6, 'M'],
  [1e9, 'B'],
  [1e12, 'T'],
];

/** Formats a decimal text from REST (`-1234.5`) with separators and a minus sign, without floating point arithmetic. */
export function formatDecimal(text: string): string {
  const negative = text.startsWith('-');
  const [whole = '', fraction] = (negative ? text.slice(1) : text).split('.');
  const grouped = groupThousands(whole);
  return (negative ? MINUS : '') + (fraction === undefined ? grouped : grouped + notation.point + fraction);
}

/** Formats a quantity exactly, without zeros at its end: `0.1`, and not `0.10000000`. */
export function formatQuantity(text: string): string {
  return formatDecimal(text.includes('.') ? text.replace(/\.?0*$/, '') : text);
}

const CURRENCIES = new Set(Intl.supportedValuesOf('currency'));
const STABLECOIN = /^([A-Z]{0,2}(USD|EUR)[A-Z1]?|DAI)$/;

/**
 * Formats an amount as people write it. A currency is rounded to cents, but keeps two digits that are not 0, so that
 * dust never looks like nothing. Any other asset is a quantity. An amount without an asset counts as a currency.
 */
export function formatAmount(text: string, asset = 'USD'): string {
  if (!CURRENCIES.has(asset) && !STABLECOIN.test(asset)) {
    return formatQuantity(text);
  }
  const zeros = /^-?0\.(0*)[1-9]/.exec(text)?.[1]?.length ?? 0;
  return formatDecimal(withoutPadding(roundDecimal(text, zeros + 2)));
}

/** A decimal text of the API as the user would type it, for the value of an input: `1234,5` in German. */
export function fieldText(text: string): string {
  return text.replace('.', notation.point);
}

/** Turns a formatted number back into a decimal text, to sort or to export it. */
export function plainNumber(text: string): string {
  return text.replace(MINUS, '-').replace(/^\+/, '').replaceAll(notation.group, '').replace(notation.point, '.');
}

/** Rounds a decimal text half to even. The result is exact for any number of digits. */
export function roundDecimal(text: string, decimals: number): string {
  const negative = text.startsWith('-');
  const [whole = '0', fraction = ''] = (negative ? text.slice(1) : text).split('.');
  if (fraction.length <= decimals) {
    return text;
  }
  const kept = BigInt(whole + fraction.slice(0, decimals));
  const rest = fraction.slice(decimals);
  const half = '5'.padEnd(rest.length, '0');
  const isUp = rest > half || (rest === half && kept % 2n === 1n);
  const digits = String(isUp ? kept + 1n : kept).padStart(decimals + 1, '0');
  const rounded = decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
  return negative && /[1-9]/.test(rounded) ? `-${rounded}` : rounded;
}

/**
 * Parses a decimal text as a scaled integer. Returns undefined if it is not a number or has more decimals than
 * `decimals`.
 */
export function parseDecimal(text: string, decimals: number): number | undefined {
  const match = /^(-?)(\d+)(?:\.(\d*))?$/.exec(text);
  if (match === null) {
    return undefined;
  }
  const fraction = (match[3] ?? '').replace(/0+$/, '');
  if (fraction.length > decimals) {
    return undefined;
  }
  const value = Number(match[2]) * scale(decimals) + Number(fraction.padEnd(decimals, '0') || '0');
  return match[1] === '-' ? -value : value;
}

function groupThousands(digits: string): string {
  if (digits.length <= 3) {
    return digits;
  }
  let text = digits.slice(-3);
  for (let end = digits.length - 3; end > 0; end -= notation.groupSize) {
    text = digits.slice(Math.max(0, end - notation.groupSize), end) + notation.group + text;
  }
  return text;
}
