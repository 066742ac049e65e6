/* Exact decimal numbers such as `10.05`, as scaled integers of any size. Only averages are rounded. */

/** `units / 10^decimals`. */
export interface Decimal {
  readonly units: bigint;
  readonly decimals: number;
}

export const ZERO: Decimal = { units: 0n, decimals: 0 };

const FORM = /^(-?)(\d{1,20})(?:\.(\d{1,20}))?$/;

/** Parses a number with optional blanks around it. Returns undefined if it is not a number. */
export function parse(text: string): Decimal | undefined {
  const match = FORM.exec(text.trim());
  if (match === null) {
    return undefined;
  }
  const fraction = match[3] ?? '';
  const units = BigInt((match[2] as string) + fraction);
  return { units: match[1] === '-' ? -units : units, decimals: fraction.length };
}

/** Parses a number that is known to be one, such as a field of an answer. */
export function decimal(text: string): Decimal {
  const value = parse(text);
  if (value === undefined) {
    throw new RangeError(`'${text}' is not a decimal number`);
  }
  return value;
}

export function text({ units, decimals }: Decimal): string {
  const digits = String(units < 0n ? -units : units).padStart(decimals + 1, '0');
  const sign = units < 0n ? '-' : '';
  return sign + (decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`);
}

export function isZero(number: string): boolean {
  return parse(number)?.units === 0n;
}

/** Returns a value below, equal to or above 0, if `left` is less than, equal to or greater than `right`. */
export function compare(left: Decimal, right: Decimal): number {
  const [one, other] = aligned(left, right);
  return one < other ? -1 : one > other ? 1 : 0;
}

export function isMultiple(value: Decimal, step: Decimal): boolean {
  const [units, unit] = aligned(value, step);
  return unit !== 0n && units % unit === 0n;
}

export function plus(left: Decimal, right: Decimal): Decimal {
  const [one, other] = aligned(left, right);
  return { units: one + other, decimals: Math.max(left.decimals, right.decimals) };
}

export function sum(numbers: readonly string[]): Decimal {
  return numbers.map(decimal).reduce(plus, ZERO);
}

export function minus(left: Decimal, right: Decimal): Decimal {
  return plus(left, { ...right, units: -right.units });
}

export function abs(value: Decimal): Decimal {
  return value.units < 0n ? { ...value, units: -value.units } : value;
}

/** Returns how often `part` fits into `value`. */
export function quotient(value: Decimal, part: Decimal): Decimal {
  const [units, unit] = aligned(value, part);
  return { units: units / unit, decimals: 0 };
}

export function times(left: Decimal, right: Decimal): Decimal {
  return { units: left.units * right.units, decimals: left.decimals + right.decimals };
}

/** Removes zeros at the end, but leaves at least `minDecimals` decimals. */
export function trimmed({ units, decimals }: Decimal, minDecimals: number): Decimal {
  let [left, places] = [units, decimals];
  while (places > minDecimals && left % 10n === 0n) {
    left /= 10n;
    places--;
  }
  return { units: left, decimals: places };
}

/** Returns `value / by`, rounded to `decimals`, or undefined if `by` is 0. Both must not be negative. */
export function average(value: Decimal, by: Decimal, decimals: number): Decimal | undefined {
  const [units, unit] = aligned(value, by);
  return unit === 0n ? undefined : { units: (2n * units * 10n ** BigInt(decimals) + unit) / (2n * unit), decimals };
}

/**
 * Returns the next multiple of `step` above or below a number, but at least one step. For an invalid text, it returns
 * one step.
 */
export function stepped(from: string, step: string, way: 1 | -1): string {
  const size = parse(step) as Decimal;
  const value = parse(from);
  if (value === undefined) {
    return text(size);
  }
  const [units, unit] = aligned(value, size);
  const whole = units / unit;
  const next = way > 0 ? whole + 1n : units % unit === 0n ? whole - 1n : whole;
  return text({ units: (next < 1n ? 1n : next) * size.units, decimals: size.decimals });
}

function aligned(left: Decimal, right: Decimal): readonly [bigint, bigint] {
  const decimals = Math.max(left.decimals, right.decimals);
  const scaled = (value: Decimal): bigint => value.units * 10n ** BigInt(decimals - value.decimals);
  return [scaled(left), scaled(right)];
}
