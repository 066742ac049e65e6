/* Alerts and firings in words. */
import { symbolLabel } from '../companies.ts';
import { formatPrice } from '../format/number.ts';
import { humanise } from '../format/word.ts';
import { reasonText } from '../signals/reason.ts';
import type { AnyAlert, Firing } from './alert.ts';

/** The number of instruments that a message names. */
const NAMED = 5;

/** Such as `Rises to 105.00` or `Signal: New high, each time`. */
export function conditionText({ direction, price, class: name, engine, repeat, ...rest }: AnyAlert): string {
  if (rest.scan !== undefined) {
    return `Enters ${rest.name ?? rest.scan}`;
  }
  if (direction !== undefined && price !== undefined) {
    return `${humanise(direction)} to ${formatPrice(price)}`;
  }
  const signal = name === undefined ? 'Any signal' : `Signal: ${humanise(name)}`;
  return `${signal}${engine === undefined ? '' : ` of ${engine}`}${repeat ? ', every time' : ''}`;
}

/** Why an alert cannot fire. */
export function missingText({ missing, symbol, engine }: AnyAlert): string | undefined {
  return (
    missing &&
    {
      symbol: `${symbol} is not currently trading`,
      engine: `Engine ${engine} is not running`,
      scan: 'The scan uses a column that no longer exists',
      class: 'No running engine emits this signal',
    }[missing]
  );
}

/** Why the signal of a firing was given, or which instruments have entered a scan. */
export function reasonOf({ signal, symbols }: Firing): string | undefined {
  return signal === undefined ? symbols?.map(symbolLabel).join(', ') : reasonText(signal.reason);
}

/** Such as `ACME has risen to 105.02`. */
export function firingText(firing: Firing): string {
  const { symbol = '', direction, name, scan } = firing.alert;
  const { symbols } = firing;
  if (symbols !== undefined) {
    const more = symbols.length > NAMED ? ` and ${symbols.length - NAMED} more` : '';
    return `New in ${name ?? scan}: ${symbols.slice(0, NAMED).map(symbolLabel).join(', ')}${more}`;
  }
  const price = firing.price && formatPrice(firing.price);
  return direction === undefined
    ? `${symbolLabel(symbol)}${price ? ` at ${price}` : ''}: ${reasonOf(firing)}`
    : `${symbolLabel(symbol)} has ${direction === 'rises' ? 'risen' : 'fallen'} to ${price}`;
}

/** How far the webhook has got. Undefined if the user had none. */
export function deliveryText({ delivery: { status, result } }: Firing): string | undefined {
  return {
    none: undefined,
    delivered: 'Webhook sent',
    pending: result === undefined ? 'Webhook pending' : `Webhook retrying: ${result}`,
    failed: `Webhook failed: ${result}`,
  }[status];
}
