/* Numbers as people type them. */
import { decimal, isMultiple, parse, type Decimal } from '../format/decimal.ts';

const GROUPED = /^[1-9]\d{0,2}(,\d{3})+(\.\d*)?$/;

/** Reads `1000`, `1,000` or `.5`. A comma that does not separate thousands could be a decimal one, and is refused. */
export function readNumber(input: string): Decimal | undefined {
  const typed = input.trim();
  const plain = GROUPED.test(typed) ? typed.replaceAll(',', '') : typed;
  return parse(plain.replace(/^\.(?=\d)/, '0.').replace(/^(\d+)\.$/, '$1'));
}

/** Returns an error unless the input is a positive multiple of the step. */
export function faultOf(input: string, step?: string): string | undefined {
  const number = readNumber(input);
  if (input.trim() === '') {
    return 'Required';
  }
  if (number === undefined) {
    return /^\s*\d+,\d+\s*$/.test(input) ? 'Use a point for decimals' : 'Enter a number';
  }
  if (number.units <= 0n) {
    return 'Must be above 0';
  }
  if (step !== undefined && !isMultiple(number, decimal(step))) {
    return step === '1' ? 'Must be a whole number' : `Must be a multiple of ${step}`;
  }
  return undefined;
}
