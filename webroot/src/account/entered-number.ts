/* Numbers as people type them. */
import { decimal, isMultiple, parse, text, type Decimal } from '../format/decimal.ts';
import { notation } from '../format/language.ts';
import { fieldText, formatDecimal, plainNumber } from '../format/number.ts';
import { Value } from '../kit/value.ts';

/**
 * Reads `1000`, `.5`, `99.50` or `99,50`. Thousands can be separated as the page separates them, so `1,000` is a
 * thousand in English and one in German. Validate the input with `faultOf` or `ambiguityOf` first.
 */
export function readNumber(input: string): Decimal | undefined {
  const typed = input.trim().replace(/[\s'’]/g, (mark) => (/[.,]/.test(notation.group) ? mark : notation.group));
  const ungrouped = plainNumber(typed);
  const isGrouped = /^[1-9]\d*(\.\d*)?$/.test(ungrouped) && formatDecimal(ungrouped) === typed;
  const plain = isGrouped ? ungrouped : typed.replace(',', '.');
  return parse(plain.replace(/^\.(?=\d)/, '0.').replace(/^(\d+)\.$/, '$1'));
}

/**
 * Returns an error if the input's only separator could mark either thousands or decimals, such as `1.300` in German.
 * A field whose step is a whole number has no decimals, so nothing is ambiguous there.
 */
export function ambiguityOf(input: string, step?: string): string | undefined {
  const [, whole, mark, rest] = /^([1-9]\d{0,2})([.,])(\d{3})$/.exec(input.trim()) ?? [];
  const isWhole = step !== undefined && isMultiple(decimal(step), decimal('1'));
  return mark === notation.group && !isWhole
    ? `Ambiguous: enter ${whole}${rest} or ${whole}${notation.point}${rest}`
    : undefined;
}

/** Returns an error unless the input is a positive multiple of the step. */
export function faultOf(input: string, step?: string): string | undefined {
  const number = readNumber(input);
  if (input.trim() === '') {
    return 'Required';
  }
  if (number === undefined) {
    return 'Enter a number';
  }
  if (number.units <= 0n) {
    return 'Must be greater than 0';
  }
  if (step !== undefined && !isMultiple(number, decimal(step))) {
    return step === '1' ? 'Must be a whole number' : `Must be a multiple of ${formatDecimal(step)}`;
  }
  return ambiguityOf(input, step);
}

/** The text of an input whose number is saved plainly, since a browser in another language would misread `1.000`. */
export function typedNumber(saved: Value<string>): Value<string> {
  const typed = new Value(fieldText(saved.value));
  typed.watch((input) => {
    const number = readNumber(input);
    saved.set(number === undefined || ambiguityOf(input) ? '' : text(number));
  });
  return typed;
}
